package paste

import "strings"

// A Place says where the reader's terminal is. Inside a container, "127.0.0.1:6379" is that container's server,
// and a tutorial enters the container in one block and prints its prompts in the next ones. So each paste
// starts at the place where the previous one has ended.
type Place struct {
	Container string // whose shell is open, as after "docker exec -it replica bash", or ""
	Server    string // of a redis-cli that is open inside a container or on another host, or ""
}

// owns reports whether the address in a prompt is that of the open redis-cli.
func (p Place) owns(host, port string) bool {
	return IsLoopback(host) && strings.HasSuffix(p.Server, ":"+port)
}

// hostIn returns "db" for a shell's prompt such as "[root@db ~]#" or "ana@db:~$", or "" if it names no host.
func hostIn(prompt string) string {
	_, host, _ := strings.Cut(prompt, "@")
	return host[:strings.IndexAny(host+" ", " :]$#%")]
}
