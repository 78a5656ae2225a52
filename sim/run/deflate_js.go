package run

// The browser gets every program from a link, so it reuses the bytes that it has read.
// Its links then equal the server's, and it downloads no compressor.
var deflated = make(map[string]string)

func deflate(source string) (string, bool) {
	compressed, ok := deflated[source]
	return compressed, ok
}

func cacheCompressed(source, compressed string) { deflated[source] = compressed }
