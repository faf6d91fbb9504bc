/**
 * A name as a string of bytes. ASCII stays as it is, and any other UTF-16 unit takes three bytes. Unlike UTF-8, this keeps
 * the order of strings, and half of a surrogate pair.
 */
export type NameBytes = string;

/** Keeps clients from choosing names with equal hashes. No order and no result depends on a hash. */
const seed = Math.floor(Math.random() * 2 ** 30);

const isAscii = (text: string) => !/[\x80-\uffff]/.test(text);

export function encodeName(name: string): NameBytes {
  if (isAscii(name)) return name;
  return name.replaceAll(/[\x80-\uffff]/g, (character) => {
    const unit = character.charCodeAt(0);
    return String.fromCharCode(0x80 | (unit >> 14), (unit >> 7) & 0x7f, unit & 0x7f);
  });
}

export function decodeName(bytes: NameBytes): string {
  if (isAscii(bytes)) return bytes;
  return bytes.replaceAll(/[\x80-\xff]../gs, (three) =>
    String.fromCharCode(
      ((three.charCodeAt(0) & 3) << 14) | (three.charCodeAt(1) << 7) | three.charCodeAt(2),
    ),
  );
}

/** Has 30 bits, so that it needs no object on the JavaScript heap. */
export function hashOf(bytes: NameBytes): number {
  let hash = seed;
  for (let i = 0; i < bytes.length; i++) {
    hash = Math.imul(hash ^ bytes.charCodeAt(i), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash >>> 2;
}
