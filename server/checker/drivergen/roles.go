package drivergen

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/server/javascript/outline"
	"lockstep/server/javascript/vocabulary"
	"lockstep/sim/filter"
)

// role is a parameter's purpose, which is first guessed and then corrected by trials.
type role int

const (
	otherRole role = iota
	keyRole
	tokenRole
	functionRole // the work, or another callback
	clientRole
	clientsRole
	dependencyRole // a logger, a configuration service and the like
	optionsRole
	ttlRole
	delayRole
	countRole
	permitsRole
	choiceRole // one of a few constants, such as the side of a read-write lock
	addressRole
	omittedRole // a flag, a listener or a signal
)

func (r role) isAny(roles ...role) bool { return slices.Contains(roles, r) }

// The names of functions that a caller passes.
var (
	workName       = lastWord(`fn|f|func|function|callback|cb|task|work|worker|job|action|operation|op|handler|routine|section|executor|runnable|block|logic|run|execute|done|next`)
	callbackName   = lastWord(`callback|cb|done|next`)
	onAcquiredName = anyWord(`^on (lock )?(acquired?|locked|success)`)
	jobName        = lastWord(`job|task|action|operation|op|section`)
	helperName     = anyWord(`^(sleep|delay|wait|uuid|(generate|create|make) (token|id))$`) // a stand-in does what these say
)

// The names of clients, services and options.
var (
	clientName  = lastWord(`(io)?redis|valkey|client|conn|connection|(redis|ioredis) (instance|cli|db)`)
	clientsName = lastWord(`clients|nodes|instances|servers|connections|redises|(redis|client) (array|list)`)
	addressName = lastWord(`url|uri|host|port|connection string`)
	serviceName = lastWord(`service|repository|repo|emitter|model|queue|gateway|manager|source|provider|registry|bus|ref`)
	optionsName = lastWord(`options?|opts?|config|configuration|cfg|conf|settings|params|args|props|deps|dependencies`)
)

// The names of keys and tokens.
var (
	keyName    = lastWord(`keys?|names?|resources?|resource id|path`)
	listName   = lastWord(`keys|resources|names|ids`)
	prefixName = anyWord(`prefix|namespace`)
	tokenName  = lastWord(`token|value|val|owner|holder|identifier|uuid|uid|nonce|secret|signature|(user|owner|request|req|client|lock|holder|reader|writer|worker|instance|process|session|unique|thread|node|random|lease) id`)
	valueName  = lastWord(`value|val`) // a token to a lock, but data to a cache
	idName     = lastWord(`id`)
)

// The names of numbers and their units.
var (
	ttlName      = anyWord(`ttl|expir\w*|exp|ex|px|timeout|time|duration|lease$|lifetime|ms|millis\w*|seconds?|secs?|minutes|wait|age`)
	delayName    = anyWord(`delay|interval|sleep|backoff|poll\w*|retry (after|ms|time|wait)|period|every`)
	countName    = anyWord(`retries|attempts?|tries|times|count|max retry$`)
	permitsName  = anyWord(`permits|limit|capacity|slots|concurren\w+`)
	limitName    = anyWord(`^(max|size|pool size|max (active|clients|connections|count|holders|jobs|parallel|running|size|tasks|workers))$`) // matches the name of a semaphore's capacity
	patienceName = anyWord(`retry|time|wait`)
	minutesName  = anyWord(`minutes|mins?$`)
	secondsName  = anyWord(`seconds?|secs?|s|ex`)
	millisName   = anyWord(`ms|millis\w*|msecs?|px`)
)

// The names of modes, flags and listeners.
var (
	modeName     = lastWord(`mode|access`)
	readFlag     = anyWord(`^(is |as |for )?(shared|read only|readonly|read|reader|reading)( lock| mode)?$`)
	writeFlag    = anyWord(`^(is |as |for )?(exclusive|write|writer|writing)( lock| mode)?$`)
	enabledName  = anyWord(`enabled?|use (redis|locks?)`)
	listenerName = anyWord(`^on|^(is|should|enable|use|auto|no|with)\b|password|username|db|tls|debug|verbose|blocking|force|jitter|factor|drift|^retry$|^wait$|^throws?|^fail `)
	signalName   = lastWord(`signal`)
)

// The members of built-in types, which a caller does not have to supply.
var (
	builtinMember = anyWord(`^(length|to string|trim|replace|replace all|split|starts with|ends with|includes|to lower case|to upper case|slice|to fixed|substring|char code at|pad start|call|apply|bind|then|catch)$`)
	arrayMember   = anyWord(`^(map|for each|join|sort|filter|every|some|reduce)$`)
)

// fields returns the members of a value that the caller must supply.
func fields(v *outline.Value) []*outline.Value {
	return filter.All(v.Members, func(m *outline.Value) bool {
		isBuiltin := builtinMember.Matches(m.Name) || arrayMember.Matches(m.Name)
		return m.Name != outline.Result && !strings.HasPrefix(m.Name, "#") && !isBuiltin
	})
}

func isArray(v *outline.Value) bool {
	if v.Type == outline.ArrayType || v.Type == "" && listName.Matches(v.Name) {
		return true
	}
	return slices.ContainsFunc(v.Members, func(m *outline.Value) bool { return arrayMember.Matches(m.Name) })
}

func isFunction(v *outline.Value) bool {
	return (v.Called || v.Type == outline.FunctionType) && !v.Constructed
}

func isNumber(v *outline.Value) bool {
	return v.Number || v.Type == outline.NumberType && !idName.Matches(v.Name)
}

// roleOf makes the first guess. What the code does with a value counts before its name: a parameter
// called "store" is a client if the code sends it commands.
func roleOf(v *outline.Value) role {
	name := v.Name
	hasFields := len(fields(v)) > 0
	scalar := v.Type == outline.StringType || v.Type == outline.NumberType || v.Type == outline.BooleanType || v.Number
	mayBeService := !optionsName.Matches(name) && name != "" && !scalar
	isTool := vocabulary.Telemetry.Matches(name) || v.Called && helperName.Matches(name)
	isListener := listenerName.Matches(name) && !hasFields && !(name == "wait" && isNumber(v))
	hasBehavior := name != "" && hasMethod(v) && !optionsName.Matches(name) && !hasKeyField(v)

	switch {
	case clientsName.Matches(name) && !scalar || clientType.Matches(v.ItemType):
		return clientsRole
	case isClient(v) || isNamedClient(v) && !scalar:
		return clientRole
	case mayBeService && ((holdsClient(v) && !hasKeyField(v)) || isTool), isClientGetter(v):
		return dependencyRole
	case isFunction(v) || (!hasFields && !scalar && workName.Matches(name)):
		return functionRole
	case v.TTL:
		return ttlRole
	case v.Type == outline.BooleanType || isListener || signalName.Matches(name):
		return omittedRole
	case hasBehavior || isConfigService(v):
		return dependencyRole
	case hasFields || (optionsName.Matches(name) && !scalar) || name == "":
		return optionsRole
	case v.Type == outline.NamedType && serviceName.Matches(v.TypeName):
		return dependencyRole
	}
	return scalarRole(v)
}

// scalarRole is [roleOf] for a text or a number. A name may match several cases, so the narrower
// patterns come first: retryDelayMs is a delay, although "ms" also suggests a TTL.
func scalarRole(v *outline.Value) role {
	switch name := v.Name; {
	case addressName.Matches(name):
		return addressRole
	case v.Timer && !ttlName.Matches(name) || v.Period:
		return delayRole
	case keyName.Matches(name) && !v.Number:
		return keyRole
	case tokenName.Matches(name) && !v.Number:
		return tokenRole
	case permitsName.Matches(name) && !patienceName.Matches(name):
		return permitsRole
	case countName.Matches(name):
		return countRole
	case delayName.Matches(name):
		return delayRole
	case ttlName.Matches(name) && v.Type != outline.StringType:
		return ttlRole
	case len(v.Choices) > 0 || modeName.Matches(name):
		return choiceRole
	case isNumber(v):
		return ttlRole
	case readFlag.Matches(name) || writeFlag.Matches(name):
		return omittedRole
	}
	return otherRole
}

var clientGetterName = anyWord(`^(get|create|make) (redis|valkey|(redis )?(client|connection))$|^(redis|client|connection) (factory|provider)$`)

// isClientGetter reports whether a parameter is a function that supplies a client, which the code only passes on.
func isClientGetter(v *outline.Value) bool {
	result := v.Member(outline.Result)
	return v.Called && v.Arguments == 0 && clientGetterName.Matches(v.Name) && (result == nil || len(result.Members) == 0)
}

func hasMethod(v *outline.Value) bool {
	return slices.ContainsFunc(fields(v), func(m *outline.Value) bool { return m.Called || serviceName.Matches(v.TypeName) })
}

// hasKeyField reports whether an object has a lock's own arguments, and so is not a service.
func hasKeyField(v *outline.Value) bool {
	return !isClient(v) && slices.ContainsFunc(v.Members, func(m *outline.Value) bool {
		return !m.Called && keyName.Matches(m.Name)
	})
}

// workSlots returns the parameters and options that may be the work, the most likely first.
func workSlots(f *outline.Function) []*outline.Value {
	var found []*outline.Value
	for _, p := range f.Params {
		switch roleOf(p) {
		case functionRole:
			found = append(found, p)
		case optionsRole:
			for _, m := range fields(p) {
				if isFunction(m) && roleOf(m) == functionRole {
					found = append(found, m)
				}
			}
		}
	}

	if slices.ContainsFunc(found, isFunction) { // the job in runOnce(job, fn) is a name
		found = slices.DeleteFunc(found, func(v *outline.Value) bool { return !isFunction(v) && jobName.Matches(v.Name) })
	} else if len(found) > 1 {
		found = found[len(found)-1:]
	}

	listens := func(v *outline.Value) bool { return listenerName.Matches(v.Name) && !onAcquiredName.Matches(v.Name) }
	found = slices.DeleteFunc(found, func(v *outline.Value) bool {
		return listens(v) && !v.Awaited || permitsName.Matches(v.Name)
	})

	slices.SortStableFunc(found, func(a, b *outline.Value) int {
		return cmp.Or(
			trueLast(listens(a), listens(b)),
			trueLast(a.Optional || a.Omittable, b.Optional || b.Omittable),
			trueFirst(workName.Matches(a.Name), workName.Matches(b.Name)),
			trueLast(callbackName.Matches(a.Name), callbackName.Matches(b.Name)),
			trueFirst(slices.Contains(f.Params, a), slices.Contains(f.Params, b)),
		)
	})
	return found
}

func namesKey(v *outline.Value) bool {
	r := roleOf(v)
	return r == keyRole || r == optionsRole && slices.ContainsFunc(fields(v), namesKey)
}
