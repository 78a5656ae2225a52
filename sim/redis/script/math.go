package script

import (
	"math"

	lua "github.com/yuin/gopher-lua"
)

// openMath omits the functions whose last digit depends on the platform.
func (lib *library) openMath() {
	t := lib.module("math", map[string]lua.LGFunction{
		"abs":   unary("abs", math.Abs),
		"ceil":  unary("ceil", math.Ceil),
		"floor": unary("floor", math.Floor),
		"sqrt":  unary("sqrt", math.Sqrt),
		"fmod":  binary("fmod", math.Mod),
		"pow":   binary("pow", power),
		"max":   fold("max", func(best, n lua.LNumber) bool { return n > best }),
		"min":   fold("min", func(best, n lua.LNumber) bool { return n < best }),
		"modf":  modf, "random": lib.random, "randomseed": lib.randomSeed,
	})
	t.RawSetString("huge", lua.LNumber(math.Inf(1)))
	t.RawSetString("pi", lua.LNumber(math.Pi))
}

// power returns x^y with the same result on every platform. math.Pow is portable for integer
// exponents, which it computes by multiplication. For fractions it calls Exp and Log, whose
// assembly and Go versions differ in the last digit. So the fraction is expanded in binary
// and computed from square roots, which all platforms round alike.
func power(x, y float64) float64 {
	whole, fraction := math.Modf(math.Abs(y))
	if fraction == 0 || fraction != fraction || !(x > 0) || math.IsInf(x, 0) {
		return math.Pow(x, y) // integer exponents and special cases
	}
	result := math.Pow(x, whole)
	for root := x; fraction > 0; {
		root = math.Sqrt(root)
		fraction *= 2
		if fraction >= 1 {
			result *= root
			fraction--
		}
	}
	if y < 0 {
		return 1 / result
	}
	return result
}

func unary(name string, f func(float64) float64) lua.LGFunction {
	return func(l *lua.LState) int {
		l.Push(lua.LNumber(f(float64(argNumber(l, name, 1)))))
		return 1
	}
}

func binary(name string, f func(x, y float64) float64) lua.LGFunction {
	return func(l *lua.LState) int {
		l.Push(lua.LNumber(f(float64(argNumber(l, name, 1)), float64(argNumber(l, name, 2)))))
		return 1
	}
}

func fold(name string, better func(best, n lua.LNumber) bool) lua.LGFunction {
	return func(l *lua.LState) int {
		l.Context().(*budget).chargeSteps(l, l.GetTop()>>2)
		best := argNumber(l, name, 1)
		for i := 2; i <= l.GetTop(); i++ {
			if n := argNumber(l, name, i); better(best, n) {
				best = n
			}
		}
		l.Push(best)
		return 1
	}
}

func modf(l *lua.LState) int {
	whole, fraction := math.Modf(float64(argNumber(l, "modf", 1)))
	l.Push(lua.LNumber(whole))
	l.Push(lua.LNumber(fraction))
	return 2
}
