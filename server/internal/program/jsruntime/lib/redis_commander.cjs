// The methods that node-redis clients, pools and transactions share.
const EventEmitter = require("./events.cjs");
const { decode, encode, methodNames, methodSpelled, signatureOf } = require("./redis_commands.cjs");
const { missingInNodeRedis } = require("./redis_missing.cjs");
const { auditCommand } = require("./redis_options.cjs");
const { addLazyMethods, unsupported } = require("./socket.cjs");

/**
 * A call that is ready to send.
 * @typedef {object} Request
 * @property {unknown[]} args
 * @property {(reply: any, resp3: boolean) => unknown} [decode]
 * @property {string} [script] The source to send if the node does not know the script's hash.
 */

/** Every method has an alias in upper case. These have an underscore too, as do subcommands. @type {Record<string, string>} */
const upperCaseNames = {
  evalRo: "EVAL_RO",
  evalShaRo: "EVALSHA_RO",
  lPopCount: "LPOP_COUNT",
  rPopCount: "RPOP_COUNT",
  xAddNoMkStream: "XADD_NOMKSTREAM",
  xAutoClaimJustId: "XAUTOCLAIM_JUSTID",
  xClaimJustId: "XCLAIM_JUSTID",
  xPendingRange: "XPENDING_RANGE",
  zPopMaxCount: "ZPOPMAX_COUNT",
  zPopMinCount: "ZPOPMIN_COUNT",
  zRangeByScoreWithScores: "ZRANGEBYSCORE_WITHSCORES",
  zRangeWithScores: "ZRANGE_WITHSCORES",
};

/** Has a method for every command. Each passes _run a function that returns its Request, or throws. */
class Commands extends EventEmitter {
  /** @param {Record<string, any>} [scripts] The scripts option. */
  constructor(scripts) {
    super();
    if (scripts) require("./redis_scripts.cjs").addScripts(this, scripts);
  }
}

/** @param {string} method */
const upperCase = (method) => upperCaseNames[method] ?? method.replace(/^(script|xGroup|xInfo)/, "$1_").toUpperCase();

addLazyMethods(Commands, () => methodNames().flatMap((method) => [method, upperCase(method)]), (method) => {
  if (method === method.toUpperCase()) {
    const original = methodSpelled(method.replace("_", ""));
    return original && upperCase(original) === method ? Reflect.get(Commands.prototype, original) : missingInNodeRedis(method);
  }
  const signature = signatureOf(method);
  if (signature === undefined) return missingInNodeRedis(method);
  /** @type {Request["decode"]} */
  const decodeReply = (reply, resp3) => decode(method, reply, resp3);
  return /** @this {any} @param {...unknown} args */ function (...args) {
    return this._run(() => ({ args: encode(method, signature, args), decode: decodeReply }));
  };
});

for (const module of ["json", "ft", "ts", "bf", "cf", "cms", "tDigest", "topK"]) {
  Object.defineProperty(Commands.prototype, module, { get: () => unsupported(`The ${module} module of node-redis`), configurable: true });
}

/** A client or a pool. */
class Commander extends Commands {
  /** The object that withCommandOptions was first called on. */
  _self = this;
  /** @type {object | undefined} */
  _commandOptions;

  /** @param {Record<string, any>} options */
  constructor(options) {
    super(options.scripts);
    this.options = options;
  }
  multi() {
    return new (require("./redis_multi.cjs").Multi)(this);
  }
  /** @param {object} options @returns {this} */
  withCommandOptions(options) {
    auditCommand("withCommandOptions", options);
    const view = Object.create(this._self);
    view._commandOptions = options;
    for (const name of Object.getOwnPropertyNames(EventEmitter.prototype)) {
      const method = Reflect.get(this._self, name);
      if (name !== "constructor" && typeof method === "function") view[name] = method.bind(this._self); // listeners belong to the client
    }
    return view;
  }
  /** @param {AbortSignal} abortSignal */
  withAbortSignal(abortSignal) {
    return this.withCommandOptions({ abortSignal });
  }
}
addAliases(Commander, { MULTI: "multi" });

/**
 * Defines the aliases instead of assigning them, because an assignment first searches the lazy methods for a setter.
 * @param {Function} type @param {Record<string, string>} aliases
 */
function addAliases({ prototype }, aliases) {
  for (const alias of Object.keys(aliases)) {
    Object.defineProperty(prototype, alias, { value: prototype[aliases[alias]], writable: true, enumerable: true, configurable: true });
  }
}

/**
 * Nodes answer programs in RESP2. The methods hide the difference, but a raw command would show it.
 * @param {Record<string, any>} options @param {unknown[]} args
 */
function refuseResp3Reply(options, args) {
  if (options.RESP === 3 && /^(HGETALL|HELLO|CONFIG|EXEC|XREAD(GROUP)?|XINFO|B?Z.*)$/i.test(String(args[0]))) unsupported(`A raw ${args[0]} command with RESP: 3`);
}

module.exports = { Commander, Commands, addAliases, refuseResp3Reply };
