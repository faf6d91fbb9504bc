import type { Shown } from '../logic/kv-request.js';
import { KeyWrite } from './key-write.svelte.js';
import type { Writes } from './writes.svelte.js';

/** A write of an earlier value, byte for byte. */
export class KeyRestore extends KeyWrite {
  constructor(
    key: string,
    base: Shown | null,
    writes: Writes,
    private readonly earlier: Uint8Array<ArrayBuffer>,
  ) {
    super(key, base, writes);
    // The history keeps only values that had no TTL or lease.
    this.expiry = 'never';
  }

  override value(): Uint8Array<ArrayBuffer> {
    return this.earlier;
  }
}
