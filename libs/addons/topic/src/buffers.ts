// A Buffer that fits a batch is stored as its JSON, `{ type: 'Buffer', data: [1, 2] }`.

/** Batches of Buffers are stored in this subfolder, so that a subscriber can tell them from JSON that looks the same. */
export const buffersFolder = 'buffers/';

/** Browsers have no Buffer. */
const runtime: { Buffer?: typeof Buffer } = globalThis;

export function isBuffer(data: unknown): boolean {
  return runtime.Buffer?.isBuffer(data) === true;
}

export function asBuffer(bytes: Uint8Array): Uint8Array {
  return runtime.Buffer?.from(bytes.buffer, bytes.byteOffset, bytes.length) ?? bytes;
}

export function isBatchOfBuffers(key: string): boolean {
  return key.endsWith(`/${buffersFolder}`, key.lastIndexOf('/') + 1);
}

export function bufferFromJson({ data }: { data: number[] }): Uint8Array {
  return asBuffer(Uint8Array.from(data));
}
