package coverage

import (
	"cmp"
	"slices"
	"strings"

	"github.com/grafana/sobek/ast"

	"lockstep/server/internal/program/astwalk"
)

// unknown holds the possible effects of a script or command whose text is not in the source.
const unknown = Renews | Releases

// writes holds the commands that can change a lock. A read cannot break one, so it is no site.
var writes = func() map[string]Effects {
	table := make(map[string]Effects)
	for effects, names := range map[Effects]string{
		Acquires:            "setnx msetnx hsetnx incr incrby sadd lpop rpop blpop brpop spop",
		Renews:              "set setex psetex getex expire pexpire expireat pexpireat hexpire hpexpire persist",
		Acquires | Renews:   "getset hset hmset zadd",
		Releases:            "del unlink getdel delex delifeq hdel srem zrem zremrangebyscore zremrangebyrank lrem decr decrby lpush rpush rename",
		Acquires | Releases: "hincrby",
	} {
		for name := range strings.FieldsSeq(names) {
			table[name] = effects
		}
	}
	return table
}()

var (
	// libraryMethods are those of Redlock and redis-semaphore.
	libraryMethods = map[string]Effects{
		"acquire": Acquires, "tryacquire": Acquires, "lock": Acquires, "using": Acquires | Renews, "extend": Renews, "release": Releases, "unlock": Releases,
	}
	vagueMethods = strings.Fields("set unlink rename persist add delete remove clear save update")

	// dataVerbs begin the names of a general wrapper's methods.
	dataVerbs = strings.Fields("get cache put save store write add delete remove clear invalidate increment decrement mset")
	lockWords = strings.Fields("lock locks locked locking unlock redlock mutex lease leases semaphore permit permits leader leadership " +
		"acquire release extend renew renewal prolong watchdog")
)

// commandName returns the command that a method stands for, as "setnx" for setNXAsync.
func commandName(method string) string {
	return strings.ToLower(strings.TrimSuffix(strings.TrimPrefix(method, "#"), "Async"))
}

// onCollection reports whether one of [writes] is a command for a hash, a list or a set.
func onCollection(command string) bool {
	return strings.Contains("hzlb", command[:1]) || slices.Contains([]string{"sadd", "srem", "spop", "rpush", "rpop"}, command)
}

// isDataMethod reports whether a function is named like a method of a cache or of a Redis client.
func (f *function) isDataMethod() bool {
	name := words(f.name)
	if len(name) == 0 || hasWord(f.name, lockWords) {
		return false
	}
	return writes[commandName(f.name)] != 0 || writes[name[0]] != 0 || slices.Contains(dataVerbs, name[0])
}

// findSites finds the calls of Redis clients and lock libraries, and then the calls of the
// general wrappers around them. A wrapper's own call runs for every caller, so it does not show
// which of them ran.
func (c *code) findSites() {
	scripts := c.definedScripts()
	calls := slices.DeleteFunc(slices.Clone(c.calls), c.usesCollection)
	wrappers := make(map[string][]*function)
	for _, s := range calls {
		general := c.classify(s, scripts)
		if s.effects == 0 {
			continue
		}
		s.in.sites = append(s.in.sites, s)
		if general = general || s.in.isDataMethod() && !s.library; general && !slices.Contains(wrappers[s.in.name], s.in) {
			wrappers[s.in.name] = append(wrappers[s.in.name], s.in)
		}
	}
	for _, s := range calls {
		s.wraps = slices.DeleteFunc(slices.Clone(wrappers[s.Name]), func(f *function) bool { return f == s.in })
		if s.effects == 0 && len(s.wraps) > 0 && !s.script {
			s.key, s.vague = c.keyAmong(s, s.node.ArgumentList), slices.Contains(vagueMethods, s.Name)
			for _, inner := range s.wraps[0].sites {
				s.effects |= inner.effects
			}
			s.in.sites = append(s.in.sites, s)
		}
		if s.effects != 0 {
			c.sites = append(c.sites, s)
		}
	}
	slices.SortStableFunc(c.sites, func(a, b *call) int { return cmp.Or(cmp.Compare(b.File, a.File), a.Line-b.Line, b.Nth-a.Nth) })
}

// classify sets the effects and the key of a call that may write to Redis. It reports whether the
// script or the command is left to the callers of its function.
func (c *code) classify(s *call, scripts map[string]Effects) (general bool) {
	name, args := commandName(s.Name), s.node.ArgumentList
	if name == "sendcommand" || name == "send_command" || name == "call" {
		if len(args) == 0 {
			return false
		}
		if list, ok := args[0].(*ast.ArrayLiteral); ok && len(list.Value) > 0 {
			args = list.Value
		}
		command := c.shapeOf(value{args[0], s.scope})
		if args = args[1:]; command.bare() && name != "call" {
			s.effects, s.key = unknown, c.keyAmong(s, args)
			return true
		}
		if name = strings.ToLower(string(command)); libraryMethods[name] != 0 {
			return false
		}
	}
	script := slices.IndexFunc(args, func(arg ast.Expression) bool { return c.shapeOf(value{arg, s.scope}).isScript() })
	evaluates := s.receiver != "" && len(args) > 0 && (name == "eval" || name == "evalsha" || name == "fcall")
	made := c.scriptOfFunction(s)
	switch effects, defined := scripts[s.Name]; {
	case defined && s.receiver != "" && s.receiver != "this":
		s.script, s.effects = true, effects
	case made != nil:
		s.script, s.effects, s.onCollections = true, scriptEffects(*made), onlyOnCollections(*made)
		if list, ok := args[len(args)-1].(*ast.ArrayLiteral); ok {
			args = list.Value
		}
	case script >= 0 && (evaluates || len(args) > 1 && len(c.functions[s.Name]) > 0):
		text := c.shapeOf(value{args[script], s.scope})
		s.script, s.effects = true, scriptEffects(text)
		s.onCollections = onlyOnCollections(text)
	case evaluates:
		variable, known := s.scope.lookup(nameOf(args[0]))
		s.script, s.effects, general, args = true, unknown, known && variable.Expression == nil, args[1:]
	case writes[name] != 0 && len(args) > 0 && (s.receiver != "" || len(c.functions[s.Name]) == 0):
		s.command, s.effects, s.vague = name, writes[name], slices.Contains(vagueMethods, name) && len(args) < 3
		if s.onCollections = onCollection(name); name == "set" && c.mentionsNX(s, args[1:]) {
			s.effects = Acquires
		}
	case libraryMethods[name] != 0 && s.receiver != "" && s.receiver != "this":
		s.library, s.effects = true, libraryMethods[name]
	default:
		return false
	}
	s.key = c.keyAmong(s, args)
	return general
}

// scriptOfFunction returns the script of a called function that was made from one, as in
// const acquire = createEval(script), or nil.
func (c *code) scriptOfFunction(s *call) *shape {
	variable, _ := s.scope.lookup(s.Name)
	if factory, ok := variable.Expression.(*ast.CallExpression); ok && s.receiver == "" && len(s.node.ArgumentList) > 0 {
		for _, arg := range factory.ArgumentList {
			if text := c.shapeOf(value{arg, variable.scope}); text.isScript() {
				return &text
			}
		}
	}
	return nil
}

// onlyOnCollections reports whether a script writes only to hashes, lists or sets.
func onlyOnCollections(script shape) bool {
	return !slices.ContainsFunc(quotedIn(script), func(name string) bool { return writes[name] != 0 && !onCollection(name) })
}

// keyAmong returns the first argument that is neither a script nor a number of keys.
func (c *code) keyAmong(s *call, args []ast.Expression) value {
	for _, arg := range args {
		v := value{arg, s.scope}
		_, number := arg.(*ast.NumberLiteral)
		if text := c.shapeOf(v); !number && text != "1" && text != "2" && !text.isScript() {
			return v
		}
	}
	return value{}
}

func (c *code) mentionsNX(s *call, args []ast.Expression) (found bool) {
	for _, arg := range args {
		if variable, _ := s.scope.lookup(nameOf(arg)); variable.Expression != nil {
			if options, ok := variable.Expression.(*ast.ObjectLiteral); ok {
				arg = options
			}
		}
		astwalk.Pre(arg, func(node any) bool {
			e, _ := node.(ast.Expression)
			found = found || strings.EqualFold(nameOf(e), "nx")
			return !found
		})
	}
	return found
}

// quotedIn returns the texts that follow a quotation mark in a script, in lower case.
func quotedIn(script shape) []string {
	return strings.Split(strings.ToLower(strings.ReplaceAll(string(script), `"`, "'")), "'")[1:]
}

// scriptEffects reads the commands that a script names.
func scriptEffects(script shape) (effects Effects) {
	var nx bool
	for _, name := range quotedIn(script) {
		effects, nx = effects|writes[name], nx || name == "nx" || name == "setnx"
	}
	if nx {
		return effects&^Renews | Acquires
	}
	return effects
}

// definedScripts returns the effects of the methods that ioredis's defineCommand() and
// node-redis's defineScript() add to a client.
func (c *code) definedScripts() map[string]Effects {
	scripts := make(map[string]Effects)
	define := func(name string, options ast.Expression, s *scope) {
		scripts[name] = unknown
		astwalk.Pre(options, func(node any) bool {
			if p, ok := node.(*ast.PropertyKeyed); ok && c.shapeOf(value{p.Value, s}).isScript() {
				scripts[name] = scriptEffects(c.shapeOf(value{p.Value, s}))
			}
			return true
		})
	}
	for _, call := range c.calls {
		if args := call.node.ArgumentList; call.Name == "defineCommand" && len(args) == 2 {
			define(string(c.shapeOf(value{args[0], call.scope})), args[1], call.scope)
		}
	}
	for name, values := range c.members {
		if call, ok := values[0].Expression.(*ast.CallExpression); ok && len(call.ArgumentList) == 1 {
			if _, function := callee(call.Callee); function == "defineScript" {
				define(name, call.ArgumentList[0], values[0].scope)
			}
		}
	}
	return scripts
}

// usesCollection reports whether a call's receiver is a Map or a Set.
func (c *code) usesCollection(s *call) bool {
	variable, _ := s.scope.lookup(s.receiver)
	values := []value{variable}
	if i := strings.LastIndex(s.receiver, "."); i >= 0 {
		values = c.members[s.receiver[i+1:]]
	}
	return slices.ContainsFunc(values, func(v value) bool {
		made, ok := v.Expression.(*ast.NewExpression)
		return ok && slices.Contains([]string{"Map", "WeakMap", "Set", "WeakSet"}, nameOf(made.Callee))
	})
}
