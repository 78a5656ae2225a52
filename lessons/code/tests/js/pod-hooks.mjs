// Module hooks for pods.mjs. A file imported as FILE?pod=N gets that pod's
// lockstep module and Redis clients.

/** @type {Record<string, (pod: string, real: string) => string>} */
const standIns = {
  lockstep: (pod) => `export const { db, id, sleep } = ${pod}.lockstep;`,
  redis: (pod, real) => `export * from "${real}"; export const { createClient } = ${pod};`,
  ioredis: (pod) => `export const { Redis } = ${pod}; export default Redis;`,
};

/** @type {import("node:module").ResolveHook} */
export async function resolve(specifier, context, next) {
  const number = context.parentURL?.match(/^file:.*\?pod=(\d+)$/)?.[1];
  if (!number || !Object.hasOwn(standIns, specifier)) return next(specifier, context);
  const real = specifier === "redis" ? (await next(specifier, context)).url : "";
  const source = standIns[specifier](`globalThis[Symbol.for("pods")][${number}]`, real);
  return { url: `data:text/javascript,${encodeURIComponent(source)}`, shortCircuit: true };
}
