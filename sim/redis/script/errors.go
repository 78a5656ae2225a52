package script

import (
	"strings"

	lua "github.com/yuin/gopher-lua"
)

// Messages for limits that are lower than Redis's.
const (
	stringTooLarge    = "resulting string too large: Lockstep's limit is 64 KiB"
	tooManyResults    = "too many results to unpack: Lockstep's limit is 8000"
	sliceTooLong      = "string slice too long: Lockstep's limit is 8000 bytes"
	patternTooComplex = "pattern too complex: Lockstep's limit is 200 levels"
	stackOverflow     = "stack overflow: Lockstep's limit is 200 nested calls and 32768 values"
	replyTooDeep      = "ERR reached lua stack limit: Lockstep's limit is 32 nested tables in a reply"
)

// errorValue returns the Lua value that err carries. It converts gopher-lua's own messages,
// some of which contain memory addresses, to Lua's wording.
func (e *Engine) errorValue(err error) lua.LValue {
	api, ok := err.(*lua.ApiError)
	if !ok {
		e.poisoned = true
		return lua.LString(err.Error())
	}
	if api.Type == lua.ApiErrorPanic {
		// A Go panic in the VM or in this package. Do not expose its message.
		e.poisoned = true
		return lua.LString("internal error")
	}
	if s, ok := api.Object.(lua.LString); ok {
		return lua.LString(reword(string(s)))
	}
	return api.Object
}

// reword converts a gopher-lua message, such as "cannot perform add operation between nil
// and number", to Lua's wording.
func reword(message string) string {
	where, text, ok := strings.Cut(message, ": ")
	if !ok || !strings.HasPrefix(where, chunkName+":") {
		return message
	}
	where += ": "
	if rest, ok := strings.CutPrefix(text, "attempt to index a non-table object("); ok {
		kind, _, _ := strings.Cut(rest, ")")
		return where + "attempt to index a " + kind + " value"
	}
	if rest, ok := strings.CutPrefix(text, "cannot perform "); ok {
		_, operands, _ := strings.Cut(rest, " operation between ")
		left, right, _ := strings.Cut(operands, " and ")
		if left == "number" {
			left = right
		}
		return where + "attempt to perform arithmetic on a " + left + " value"
	}
	switch text {
	case "stack overflow", "registry overflow":
		return where + stackOverflow
	case "__unm undefined":
		return where + "attempt to perform arithmetic on a non-number value"
	case "attempt to call a non-function object":
		return where + "attempt to call a value that is not a function"
	}
	return message
}
