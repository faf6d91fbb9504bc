/**
 * Replaces platform.ts in a browser. The results are the same, so nodes in browsers and in Node.js could read each
 * other's files and messages.
 */

/** Works without HTTPS too, where a browser has no `crypto.randomUUID`. */
export function randomUUID(): string {
  const bytes = Buffer.from(crypto.getRandomValues(new Uint8Array(16)));
  // Version 4 and variant 1 of RFC 9562.
  bytes.writeUInt8((bytes.readUInt8(6) & 0x0f) | 0x40, 6);
  bytes.writeUInt8((bytes.readUInt8(8) & 0x3f) | 0x80, 8);
  const hex = bytes.toString('hex');
  return [0, 8, 12, 16, 20].map((from, at, all) => hex.slice(from, all[at + 1])).join('-');
}

export function asyncContext(): null {
  return null;
}

export function captureContext(): null {
  return null;
}

export function heapUse(): { usedBytes: number; limitBytes: number } {
  return { usedBytes: 0, limitBytes: Infinity };
}

export function warn(message: string): void {
  console.warn(`QuorateWarning: ${message}`);
}

export const realTime = { performance, setTimeout, clearTimeout, soon };

const waiting: (() => void)[] = [];
let channel: InstanceType<typeof MessageChannel> | null = null;

/** A message needs no time, unlike a timer: browsers delay repeated ones by 4 ms. */
export function soon(fire: () => void): void {
  waiting.push(fire);
  channel ??= openChannel();
  channel.port2.postMessage(null);
}

function openChannel(): InstanceType<typeof MessageChannel> {
  const opened = new MessageChannel();
  opened.port1.addEventListener('message', () => waiting.shift()?.());
  opened.port1.start();
  return opened;
}

// --- paths, always with slashes --------------------------------------------------------------------

export function join(...parts: readonly string[]): string {
  return parts.join('/');
}

export function dirname(path: string): string {
  const end = path.lastIndexOf('/');
  return end === -1 ? '.' : path.slice(0, end) || '/';
}

export function basename(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

// --- comparison ------------------------------------------------------------------------------------

/** Compares plain values: what JSON can express, and `undefined`. */
export function isDeepStrictEqual(one: unknown, other: unknown): boolean {
  if (Object.is(one, other)) return true;
  if (!isObject(one) || !isObject(other)) return false;
  const names = Object.keys(one);
  return (
    Array.isArray(one) === Array.isArray(other) &&
    names.length === Object.keys(other).length &&
    names.every((name) => Object.hasOwn(other, name) && isDeepStrictEqual(one[name], other[name]))
  );
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

// --- checksums -------------------------------------------------------------------------------------

const crcTable = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1;
  return crc;
});

export function crc32(bytes: Uint8Array, before = 0): number {
  let crc = ~before;
  for (const byte of bytes) crc = (crcTable[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** The fractional parts of the roots of the first primes, as FIPS 180-4 defines them. */
function fractions(count: number, root: (prime: number) => number): Uint32Array {
  const primes: number[] = [];
  for (let next = 2; primes.length < count; next++) {
    if (primes.every((prime) => next % prime !== 0)) primes.push(next);
  }
  return Uint32Array.from(primes, (prime) => (root(prime) % 1) * 2 ** 32);
}

const initialState = fractions(8, Math.sqrt);
const roundConstants = fractions(64, Math.cbrt);
const blockBytes = 64;

/** FIPS 180-4. `crypto.subtle` has this function only as a promise, and only with HTTPS. */
export function sha256(bytes: Uint8Array): Buffer {
  const padded = Buffer.alloc(Math.ceil((bytes.length + 9) / blockBytes) * blockBytes);
  padded.set(bytes);
  padded.writeUInt8(0x80, bytes.length);
  padded.writeUIntBE(bytes.length * 8, padded.length - 6, 6);
  const state = Uint32Array.from(initialState);
  for (let at = 0; at < padded.length; at += blockBytes) {
    addBlock(state, padded.subarray(at, at + blockBytes));
  }
  const digest = Buffer.alloc(32);
  for (const [at, word] of state.entries()) digest.writeUInt32BE(word, at * 4);
  return digest;
}

function addBlock(state: Uint32Array, block: Buffer): void {
  const words = new Uint32Array(64);
  const word = (at: number) => words[at] ?? 0;
  let [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0] = state;
  for (const [at, constant] of roundConstants.entries()) {
    if (at < 16) words[at] = block.readUInt32BE(at * 4);
    else {
      const [near, far] = [word(at - 2), word(at - 15)];
      const mixedFar = rotated(far, 7) ^ rotated(far, 18) ^ (far >>> 3);
      const mixedNear = rotated(near, 17) ^ rotated(near, 19) ^ (near >>> 10);
      words[at] = word(at - 16) + mixedFar + word(at - 7) + mixedNear;
    }
    const sumE = rotated(e, 6) ^ rotated(e, 11) ^ rotated(e, 25);
    const choice = (e & f) ^ (~e & g);
    const first = (h + sumE + choice + constant + word(at)) | 0;
    const sumA = rotated(a, 2) ^ rotated(a, 13) ^ rotated(a, 22);
    const majority = (a & b) ^ (a & c) ^ (b & c);
    [h, g, f, e, d, c, b, a] = [g, f, e, (d + first) | 0, c, b, a, (first + sumA + majority) | 0];
  }
  for (const [at, value] of [a, b, c, d, e, f, g, h].entries()) {
    state[at] = (state[at] ?? 0) + value;
  }
}

function rotated(word: number, bits: number): number {
  return (word >>> bits) | (word << (32 - bits));
}
