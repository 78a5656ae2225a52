/**
 * Rejects if Redis has not replied within ms. The command can still
 * run later, so its result is unknown.
 * @template T
 * @param {Promise<T>} reply
 * @param {number} ms
 * @returns {Promise<T>}
 */
export function withTimeout(reply, ms) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, ms, new Error("Redis timed out"));
    reply.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
