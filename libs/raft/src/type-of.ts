/** The built-in type of a value, such as `Promise` or `Uint8Array`, whichever realm it is from. */
export function typeOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Unlike `instanceof`, this accepts the bytes of another realm, such as a Buffer under jsdom. */
export function isBytes(value: unknown): value is Uint8Array {
  return ArrayBuffer.isView(value) && typeOf(value) === 'Uint8Array';
}
