/** Files without a final line break are often concatenated, and OpenSSL cannot read two blocks that share a line. */
export function separatePemBlocks(text: string): string {
  return text.replaceAll(/(-----END [\w ]+-----)\s*/g, '$1\n');
}

/** OpenSSL finds no block in a file whose lines end with CR alone. */
export function hasPemBlock(text: string, kind: 'CERTIFICATE' | 'PRIVATE KEY'): boolean {
  return new RegExp(`-----BEGIN .*${kind}-----[ \\t\\r]*\\n`).test(text);
}
