package runjson

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"strconv"

	"lockstep/sim/truncate"
)

// member is a key and value of a JSON object.
type member struct {
	name  string
	value jsontext.Value
}

// parse reads a document that consists of exactly one object.
func parse(b []byte) ([]member, error) {
	var whole jsontext.Value
	if err := json.Unmarshal(b, &whole); err != nil {
		return nil, describeJSONError(err)
	}
	return readObject("", whole, `{"at": "2s", "restart": {"node": "n3"}}`)
}

// readObject returns the members of a valid value in order.
func readObject(path string, b jsontext.Value, sample string) ([]member, error) {
	if b.Kind() != '{' {
		return nil, valueError(path, b, sample, errJSONType)
	}
	dec := jsontext.NewDecoder(bytes.NewReader(b))
	dec.ReadToken() // the opening brace
	var members []member
	for dec.PeekKind() == '"' {
		token, _ := dec.ReadToken()
		name := token.String()
		value, _ := dec.ReadValue()
		members = append(members, member{name, value.Clone()})
	}
	return members, nil
}

// errJSONType indicates a value of the wrong JSON type.
var errJSONType = errors.New("wrong JSON type")

// itemError is an error in an array element.
type itemError struct {
	index  int // from 1
	item   jsontext.Value
	sample string
	err    error
}

func (e *itemError) Error() string {
	return valueError("["+strconv.Itoa(e.index)+"]", e.item, e.sample, e.err).Error()
}

// valueError formats err for the value b at path. For a type error, it shows the sample value.
func valueError(path string, b jsontext.Value, sample string, err error) error {
	for item := (*itemError)(nil); errors.As(err, &item); {
		path, b, sample, err = path+"["+strconv.Itoa(item.index)+"]", item.item, item.sample, item.err
	}
	subject := "it"
	if path != "" {
		subject = fmt.Sprintf("%q", path)
	}
	if errors.Is(err, errJSONType) {
		return fmt.Errorf("%s is a JSON %s; expected a value such as %s", subject, kindOf(b), sample)
	}
	if kindOf(b) == "object" || kindOf(b) == "array" {
		return fmt.Errorf("%s: %w", subject, err)
	}
	const maxQuotedBytes = 60
	return fmt.Errorf("%s: %s: %w", subject, truncate.Bytes(string(b), maxQuotedBytes), err)
}

// kindOf returns the JSON type of a valid value.
func kindOf(b jsontext.Value) string {
	switch b[0] {
	case '{':
		return "object"
	case '[':
		return "array"
	case '"':
		return "string"
	case 't', 'f':
		return "boolean"
	case 'n':
		return "null"
	}
	return "number"
}

// describeJSONError turns a syntax error into a user-facing one.
func describeJSONError(err error) error {
	syntax, ok := errors.AsType[*jsontext.SyntacticError](err)
	switch {
	case errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("unexpected end of JSON: a brace, bracket or quote is not closed")
	case !ok:
		return err
	case errors.Is(err, jsontext.ErrDuplicateName):
		return fmt.Errorf("%q is defined twice", syntax.JSONPointer.LastToken())
	}
	return fmt.Errorf("invalid JSON at byte %d: %w", syntax.ByteOffset+1, syntax.Err)
}
