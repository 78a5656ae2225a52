package sandbox

import (
	"bufio"
	"bytes"
	"io"
	"strconv"
	"strings"
)

// Limits of one request. Nodes have lower limits, which they report without disconnecting.
const (
	maxArgs         = 4096
	maxRequestBytes = 1 << 20
)

// A protocolError is a malformed or oversized request. It ends the connection.
type protocolError string

func (e protocolError) Error() string { return string(e) }

// readRequest reads the next non-empty command: a RESP array or an inline command.
func readRequest(in *bufio.Reader) (args []string, err error) {
	for len(args) == 0 && err == nil {
		var line []byte
		if line, err = readLine(in); err != nil {
			break
		}
		if count, ok := bytes.CutPrefix(line, []byte("*")); ok {
			args, err = readArray(in, count)
		} else {
			args, err = splitInline(string(line))
		}
	}
	return args, err
}

func readLine(in *bufio.Reader) ([]byte, error) {
	line, err := in.ReadSlice('\n')
	if err == bufio.ErrBufferFull {
		return nil, protocolError("too big inline request: the sandbox limit is 4 KiB")
	}
	return bytes.TrimRight(line, "\r\n"), err
}

func readArray(in *bufio.Reader, count []byte) ([]string, error) {
	n, err := strconv.Atoi(string(count))
	switch {
	case err != nil:
		return nil, protocolError("invalid multibulk length")
	case n > maxArgs:
		return nil, protocolError("request exceeds the sandbox limit of 4096 arguments")
	}
	args, room := make([]string, max(n, 0)), maxRequestBytes
	for i := range args {
		line, err := readLine(in)
		if err != nil {
			return nil, err
		}
		length, ok := bytes.CutPrefix(line, []byte("$"))
		size, err := strconv.Atoi(string(length))
		switch {
		case !ok:
			return nil, protocolError("expected '$'")
		case err != nil || size < 0:
			return nil, protocolError("invalid bulk length")
		case size > room:
			return nil, protocolError("request exceeds the sandbox limit of 1 MiB")
		}
		room -= size
		data := make([]byte, size+2)
		if _, err := io.ReadFull(in, data); err != nil {
			return nil, err
		}
		if string(data[size:]) != "\r\n" {
			return nil, protocolError("expected CRLF after a bulk string")
		}
		args[i] = string(data[:size])
	}
	return args, nil
}

// splitInline splits a command typed into telnet or nc.
func splitInline(line string) ([]string, error) {
	// Any web page can make a browser send HTTP to a loopback port, with commands as the body.
	if strings.HasSuffix(line, " HTTP/1.1") || strings.HasSuffix(line, " HTTP/1.0") {
		return nil, protocolError("this is a Redis port; open the page URL that lockstep printed")
	}
	var args []string
	for line = strings.TrimLeft(line, " \t"); line != ""; line = strings.TrimLeft(line, " \t") {
		arg, closed := "", true
		switch line[0] {
		case '"':
			quoted, _ := strconv.QuotedPrefix(line)
			unquoted, err := strconv.Unquote(quoted)
			arg, line, closed = unquoted, line[len(quoted):], err == nil
		case '\'':
			arg, line, closed = strings.Cut(line[1:], "'")
		default:
			end := strings.IndexAny(line, " \t")
			if end < 0 {
				end = len(line)
			}
			arg, line = line[:end], line[end:]
		}
		if !closed {
			return nil, protocolError("unbalanced quotes in request")
		}
		args = append(args, arg)
	}
	return args, nil
}
