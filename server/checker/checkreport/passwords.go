package checkreport

import (
	"regexp"
	"strings"
)

const quotes = `'"` + "`"

var (
	// userPassword matches what follows :// up to the host. A password may have any character but a space, so
	// the last @ ends it. In a text that was shortened, an ellipsis may come first.
	userPassword = regexp.MustCompile(`^([^\s:/` + quotes + `]*):((?:\$\{[^}]*\}|\S)+@|[^\s/]+…)`)

	// port matches what userPassword takes for a password in http://localhost:3000/users/@me.
	port = regexp.MustCompile(`^\d{1,5}[/?,…` + quotes + `]`)

	// variable matches what it takes for one in redis://:${password}@host.
	variable = regexp.MustCompile(`^\$\{[\w.]*\}[@/` + quotes + `]`)

	// onlyPassword matches a Redis URL without a colon before its host, which redis-cli takes for a password.
	onlyPassword = regexp.MustCompile(`(?i)((?:redis|valkey)s?://)[^\s:/$` + quotes + `]+@`)

	queryPassword = regexp.MustCompile(`(?i)([?&]\w*password=)[^\s&#` + quotes + `]+`)

	// literalPassword matches a string that is given as a password, as in { password: env.PASSWORD || 'hunter2' }.
	// The first group matches the text before the string.
	literalPassword = regexp.MustCompile(`(?i)(password['"]?]?` + givenAs + `)(?:` + strings.Join(passwordStrings, "|") + `)`)

	// passwordStrings has a pattern for each kind of quote. A string that starts with a space is more
	// likely the gap between two, as in 'Wrong password: ' + name + '.'.
	passwordStrings = []string{
		`'[^\s'](?:\\.|[^'\n])*['…]`,
		`"[^\s"](?:\\.|[^"\n])*["…]`,
		"`[^\\s`$][^`\\n]*[`…]",
	}
)

// givenAs matches the text between a name and its value or default: an operator, and any other sources of the value.
const givenAs = `\s*(?:[:=]|(?:\|\||\?\?)=?)\s*(?:[\w.?]+\s*(?:\|\||\?\?)\s*)*`

// HidePasswords masks the passwords in a text's URLs and options, so that redis://:hunter2@host becomes
// redis://:***@host, and password: 'hunter2' becomes password: '***'. Text that quotes a program ends up
// in CI logs, in issues and with the provider of the tutor's model.
func HidePasswords(text string) string {
	text = hideInURLs(text)
	return literalPassword.ReplaceAllString(text, "${1}'***'")
}

func hideInURLs(text string) string {
	parts := strings.Split(text, "://")
	if len(parts) == 1 {
		return text
	}
	for i := 1; i < len(parts); i++ {
		parts[i] = hideUserPassword(parts[i])
	}

	text = onlyPassword.ReplaceAllString(strings.Join(parts, "://"), "${1}***@")
	return queryPassword.ReplaceAllString(text, "${1}***")
}

// hideUserPassword masks the password at the start of what follows a URL's scheme.
func hideUserPassword(rest string) string {
	match := userPassword.FindStringSubmatch(rest)
	if match == nil {
		return rest
	}
	user, password := match[1], match[2]
	if variable.MatchString(password) || (user != "" && port.MatchString(password)) {
		return rest
	}

	end := "@"
	if strings.HasSuffix(password, ellipsis) {
		end = ellipsis
	}
	return user + ":***" + end + rest[len(match[0]):]
}
