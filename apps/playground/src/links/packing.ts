/** A short link can unpack to gigabytes. */
const maxTextLength = 8 * 1024 * 1024;

export function jsonOf(value: unknown): string {
  return JSON.stringify(value, (_name, part: unknown) =>
    part instanceof Uint8Array ? { bytes: [...part] } : part,
  );
}

/** A value as text for an address. The format is gzip, because that contains a checksum. */
export async function pack(value: unknown): Promise<string> {
  const packed = new Blob([jsonOf(value)]).stream().pipeThrough(new CompressionStream('gzip'));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  return bytes.toBase64({ alphabet: 'base64url', omitPadding: true });
}

/** @throws if the text is damaged, or unpacks to too much */
export async function unpack(text: string, format: CompressionFormat): Promise<unknown> {
  const reader = new Blob([Uint8Array.fromBase64(text, { alphabet: 'base64url' })])
    .stream()
    .pipeThrough(new DecompressionStream(format))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  let json = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    json += part.value;
    if (json.length > maxTextLength) throw new RangeError('the link unpacks to too much text');
  }
  return JSON.parse(json);
}
