package script

import (
	"math"

	lua "github.com/yuin/gopher-lua"
)

// A rand48 is the generator behind math.random: POSIX's lrand48, as in Redis. Every Redis process
// starts with the same seed, and since version 7 the sequence continues from script to script.
type rand48 uint64

const initialSeed = 0x1234abcd

func newRand48(seed int32) rand48 { return rand48(uint32(seed))<<16 | 0x330e }

// next returns a number in [0, 1).
func (r *rand48) next() float64 {
	*r = (*r*0x5deece66d + 0xb) & (1<<48 - 1)
	return float64((*r>>17)%math.MaxInt32) / math.MaxInt32
}

// argInt32 converts an argument as luaL_checkint does, which keeps the low 32 bits.
func argInt32(l *lua.LState, fn string, n int) int32 { return int32(toInt(argNumber(l, fn, n))) }

func (lib *library) random(l *lua.LState) int {
	fraction, low, count := lib.rand.next(), int32(1), l.GetTop()
	switch count {
	case 0:
		l.Push(lua.LNumber(fraction))
		return 1
	case 1:
	case 2:
		low = argInt32(l, "random", 1)
	default:
		l.RaiseError("wrong number of arguments")
	}
	high := argInt32(l, "random", count)
	if low > high {
		argError(l, "random", count, "interval is empty")
	}
	l.Push(lua.LNumber(math.Floor(fraction*float64(high-low+1)) + float64(low)))
	return 1
}

func (lib *library) randomSeed(l *lua.LState) int {
	lib.rand = newRand48(argInt32(l, "randomseed", 1))
	return 0
}
