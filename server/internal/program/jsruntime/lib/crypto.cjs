// Random values come from Math.random, which the run's seed determines.
const host = require("./host");
const { Buffer } = require("./buffer.cjs");

/** @param {number} min @param {number} [max] @returns {number} */
function randomInt(min, max) {
  return max === undefined ? randomInt(0, min) : min + Math.floor(Math.random() * (max - min));
}

/** @template {Uint8Array} T @param {T} array */
function getRandomValues(array) {
  for (let i = 0; i < array.length; i++) array[i] = Math.random() * 2 ** 32;
  return array;
}

/** @param {number} size @param {Function} [callback] */
function randomBytes(size, callback) {
  const bytes = getRandomValues(Buffer.alloc(size));
  if (callback) setImmediate(() => callback(null, bytes));
  return bytes;
}

function randomUUID() {
  const bytes = randomBytes(16);
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

/** @param {string} algorithm */
function createHash(algorithm) {
  /** @type {Uint8Array[]} */
  const parts = [];
  return {
    /** @param {string | Uint8Array} data @param {string} [encoding] */
    update(data, encoding) {
      parts.push(Buffer.from(data, encoding));
      return this;
    },
    /** @param {string} [encoding] */
    digest(encoding) {
      const sum = Buffer.from(host.digest(algorithm, Buffer.concat(parts)));
      return encoding ? sum.toString(encoding) : sum;
    },
  };
}

/** Takes one draw for any size, because libraries fill pools of several kilobytes. @param {ArrayBufferView | ArrayBuffer} target */
function randomFillSync(target, offset = 0, size = /** @type {number | undefined} */ (undefined)) {
  const bytes = ArrayBuffer.isView(target) ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength) : new Uint8Array(target);
  const width = Reflect.get(target, "BYTES_PER_ELEMENT") ?? 1;
  const start = offset * width;
  const end = size === undefined ? bytes.length : start + size * width;
  if (!(start >= 0 && start <= end && end <= bytes.length)) throw new RangeError('The value of "size + offset" is out of range');
  bytes.set(new Uint8Array(host.randomBytes(end - start, Math.random())), start);
  return target;
}

/** @param {Uint8Array} a @param {Uint8Array} b */
function timingSafeEqual(a, b) {
  if (a.length !== b.length) throw new RangeError("Input buffers must have the same byte length");
  return a.every((byte, i) => byte === b[i]);
}

module.exports = {
  createHash,
  getRandomValues,
  randomBytes,
  randomFillSync,
  randomInt,
  randomUUID,
  timingSafeEqual,
  webcrypto: { getRandomValues, randomUUID },
};
