package bundle

import (
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// typeArguments matches a call such as get<string>(key), which is also a valid pair of
// comparisons in JavaScript.
var typeArguments = regexp.MustCompile(`\w<[A-Za-z_][\w.\[\], |<>]*>\(`)

// HasTypeArguments reports whether source must be read as TypeScript even if it parses as JavaScript.
func HasTypeArguments(source string) bool { return typeArguments.MatchString(source) }

var decoratorUse = regexp.MustCompile(`(?m)(^|[(,{};]|\bexport)\s*@[A-Za-z_$]`)

func isTypeScriptFile(name string) bool {
	switch strings.ToLower(path.Ext(name)) {
	case ".ts", ".mts", ".cts":
		return true
	}
	return false
}

// loaderFor chooses a language. Users paste TypeScript anywhere, so their files are
// JavaScript only if they parse as that.
func loaderFor(name, source string, library bool) api.Loader {
	switch {
	case strings.EqualFold(path.Ext(name), ".json"):
		return api.LoaderJSON
	case isTypeScriptFile(name):
		return api.LoaderTS
	case library:
		return api.LoaderJS
	}
	// Only TypeScript has legacy decorators.
	if !HasTypeArguments(source) && !decoratorUse.MatchString(source) && isJavaScript(source) {
		return api.LoaderJS
	}
	return api.LoaderTS
}

func isJavaScript(source string) bool {
	return len(api.Transform(source, api.TransformOptions{Loader: api.LoaderJS}).Errors) == 0
}

var (
	standardSigns = regexp.MustCompile(`\b(Class\w*)?DecoratorContext\b|\.addInitializer\(`)
	legacySigns   = regexp.MustCompile(`\b(Typed)?PropertyDescriptor\b|\b(Class|Method|Property|Parameter)Decorator\b|` +
		`['"]@nestjs/|reflect-metadata|\bReflect\.\w+Metadata\b`)
	thirdParameter = regexp.MustCompile(`\(\s*\w+[^(),]*,\s*\w+[^(),]*,\s*(\w+)[^(),]*,?\s*\)\s*(?::[^(){}=]+)?(?:=>|\{)`)
)

// usesLegacyDecorators infers TypeScript's experimentalDecorators from the source. A legacy
// method decorator takes (target, key, descriptor); a standard one takes (method, context).
func usesLegacyDecorators(source string) bool {
	if !decoratorUse.MatchString(source) || standardSigns.MatchString(source) {
		return false
	}
	for _, match := range thirdParameter.FindAllStringSubmatch(source, -1) {
		name := match[1]
		if strings.Contains(source, name+".value") || strings.Contains(source, name+"!.value") || strings.Contains(source, "..."+name+",") {
			return true
		}
	}
	return legacySigns.MatchString(source)
}

func tsconfig(legacyDecorators, defineFields bool) string {
	return fmt.Sprintf(`{"compilerOptions":{"experimentalDecorators":%t,"useDefineForClassFields":%t}}`, legacyDecorators, defineFields)
}
