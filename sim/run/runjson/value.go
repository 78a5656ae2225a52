package runjson

import (
	"encoding/base64"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"lockstep/sim/run"
	"lockstep/sim/strictyaml"
	"lockstep/sim/trace"
)

// readField decodes and checks one field of x. The path is for error messages.
func readField[T any](path string, b jsontext.Value, f *run.Field[T], x *T) error {
	err := readValue(b, f.At(x))
	if err == nil {
		err = f.Check(x)
	}
	if err != nil {
		return valueError(path, b, f.Like, err)
	}
	return nil
}

// readValue decodes b into the field that p points to.
func readValue(b jsontext.Value, p any) (err error) {
	switch p := p.(type) {
	case *string:
		*p, err = readString(b)
	case *trace.Time:
		err = parseString(b, (*trace.Duration)(p), trace.ParseSignedDuration)
	case *trace.Duration:
		err = parseString(b, p, trace.ParseSignedDuration)
	case *int:
		err = parseScalar(b, p, parseInt[int])
	case *int64:
		err = parseScalar(b, p, parseInt[int64])
	case *run.Ratio:
		err = parseScalar(b, p, run.ParseRatio)
	case *bool:
		err = parseScalar(b, p, strictyaml.ParseBool)
	case *trace.Kind:
		err = parseString(b, p, parseKind)
	case *run.Data:
		err = parseString(b, p, parseData)
	case *[]string:
		*p, err = readList(b, `"GET"`, readArg)
	case *[][]string:
		*p, err = readList(b, `["n4", "n5"]`, readGroup)
	case *[2]string:
		*p, err = readLink(b)
	case *run.HealCut:
		p.All, p.Cut, err = readAllOr(b, `like [["A"], ["n4", "n5"]]`, func(b jsontext.Value) ([][]string, error) {
			return readList(b, `["n4", "n5"]`, readGroup)
		})
	case *run.HealLink:
		p.All, p.Link, err = readAllOr(b, `like ["A", "n1"]`, readLink)
	default:
		panic("runjson: cannot decode this field type")
	}
	return err
}

func readString(b jsontext.Value) (string, error) {
	if b[0] != '"' {
		return "", errJSONType
	}
	var s string
	err := json.Unmarshal(b, &s)
	return s, err
}

// parseString decodes a JSON string and converts it with parse.
func parseString[T any](b jsontext.Value, to *T, parse func(string) (T, error)) error {
	s, err := readString(b)
	if err == nil {
		*to, err = parse(s)
	}
	return err
}

// parseScalar is like parseString, but also accepts an unquoted number or boolean.
func parseScalar[T any](b jsontext.Value, to *T, parse func(string) (T, error)) error {
	switch kindOf(b) {
	case "number", "boolean":
		x, err := parse(string(b))
		*to = x
		return err
	}
	return parseString(b, to, parse)
}

func parseInt[T int | int64](s string) (T, error) {
	n, err := strconv.ParseInt(s, 10, 64)
	if strings.HasPrefix(s, "+") || err != nil && !errors.Is(err, strconv.ErrRange) { // the field's limits reject an overflow
		return 0, errors.New("must be a whole number")
	}
	return T(n), nil
}

func parseKind(s string) (trace.Kind, error) {
	if k, ok := trace.KindNamed(s); ok {
		return k, nil
	}
	var names []string
	for k := trace.Start; k.Valid(); k++ {
		if k != trace.End {
			names = append(names, k.String())
		}
	}
	return 0, fmt.Errorf("unknown event kind; %s", suggest(s, names))
}

func parseData(s string) (run.Data, error) {
	for d := run.DataPolicy; d <= run.DataLose; d++ {
		if d.String() == s {
			return d, nil
		}
	}
	return 0, errors.New("must be policy, keep or lose")
}

// isAll reports whether b is "all" or true.
func isAll(b jsontext.Value) bool {
	s, _ := readString(b)
	isTrue, _ := strictyaml.ParseBool(s)
	return s == "all" || isTrue || string(b) == "true"
}

// readAllOr decodes "all" or an array. alternative describes the array for error messages.
func readAllOr[T any](b jsontext.Value, alternative string, items func(jsontext.Value) (T, error)) (all bool, x T, err error) {
	switch {
	case isAll(b):
		return true, x, nil
	case b[0] != '[':
		return false, x, notAllError(b, alternative)
	}
	x, err = items(b)
	return false, x, err
}

// notAllError returns the error for a value that is neither "all" nor the alternative. If b
// resembles "all" or one of names, the error suggests it.
func notAllError(b jsontext.Value, alternative string, names ...string) error {
	allowed := "may be all, or " + alternative
	s, _ := readString(b)
	switch nearest := strictyaml.Nearest(s, append([]string{"all"}, names...)); nearest {
	case "":
		return errors.New("it " + allowed)
	case "all":
		return errors.New("did you mean all? It " + allowed)
	default:
		return fmt.Errorf(`did you mean {"%s": "all"}? It %s`, nearest, allowed)
	}
}

// readList decodes an array. sample is an example element for error messages.
func readList[T any](b jsontext.Value, sample string, item func(jsontext.Value) (T, error)) ([]T, error) {
	if b[0] != '[' {
		return nil, errJSONType
	}
	var raw []jsontext.Value
	if err := json.Unmarshal(b, &raw); err != nil {
		return nil, err
	}
	items := make([]T, len(raw))
	for i, b := range raw {
		x, err := item(b)
		if err != nil {
			return nil, &itemError{i + 1, b, sample, err}
		}
		items[i] = x
	}
	return items, nil
}

func readGroup(b jsontext.Value) ([]string, error) { return readList(b, `"n1"`, readString) }

func readLink(b jsontext.Value) (ends [2]string, err error) {
	names, err := readList(b, `"n1"`, readString)
	if err == nil && len(names) != len(ends) {
		err = errors.New("a link needs exactly two endpoints")
	}
	copy(ends[:], names)
	return ends, err
}

// readArg decodes a command argument: a string, or {"base64": ...} for binary data.
func readArg(b jsontext.Value) (string, error) {
	if b[0] != '{' {
		return readString(b)
	}
	members, err := readObject("", b, "")
	if err != nil {
		return "", err
	}
	if len(members) != 1 || members[0].name != "base64" || kindOf(members[0].value) != "string" {
		return "", errors.New(`write a binary argument as {"base64": "/wA="}`)
	}
	s, err := readString(members[0].value)
	if err != nil {
		return "", err
	}
	arg, err := base64.StdEncoding.Strict().DecodeString(s)
	if err != nil {
		return "", fmt.Errorf("%q is not valid base64", s)
	}
	return string(arg), nil
}
