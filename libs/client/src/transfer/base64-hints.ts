import { decodeValue } from '../keys/values.js';
import type { Fields } from './records.js';

const base64 = /^[A-Za-z\d+/]*={0,2}$/;
/** Enough of a long text to judge it. A multiple of 4. */
const sampleLength = 64;

export const cutFromEtcd =
  'the keys look like base64, as in records that were cut from an etcd export. To decode them, keep their field "mod_revision", as `jq -c .kvs[]` does';

/**
 * Notices lines of only a key and a value that were cut from an export of etcd or Consul. They are imported as text.
 * One line proves little, because a short word can be base64 by chance.
 */
export class Base64Hints {
  readonly #keys = new Tally();
  readonly #values = new Tally();

  add({ key, value }: Fields): void {
    this.#keys.add(key);
    this.#values.add(value);
  }

  get warning(): string | null {
    if (!this.#values.mayBeBase64) return null;
    if (this.#keys.isEncodedText) {
      return `Keys and values are imported as they are, but ${cutFromEtcd}.`;
    }
    if (!this.#values.isEncodedText) return null;
    return 'The values are imported as they are, but look like base64, as in an export of Consul. Add "encoding":"base64" to decode them, or "encoding":"utf8" to keep them.';
  }
}

class Tally {
  mayBeBase64 = true;
  /** The number of encoded texts minus the number of other texts. */
  #lead = 0;

  add(text: unknown): void {
    if (!this.mayBeBase64 || text === '') return;
    this.mayBeBase64 = isBase64(text);
    this.#lead += isEncodedText(text) ? 1 : -1;
  }

  get isEncodedText(): boolean {
    return this.mayBeBase64 && this.#lead > 0;
  }
}

function isBase64(text: unknown): text is string {
  return typeof text === 'string' && text.length % 4 === 0 && base64.test(text);
}

/** Whether this is base64 of readable text. */
export function isEncodedText(text: unknown): boolean {
  if (!isBase64(text)) return false;
  const bytes = decodeValue(text.slice(0, sampleLength), 'base64');
  // The sample may end within a character.
  const decoded = new TextDecoder().decode(bytes, { stream: text.length > sampleLength });
  return /^(?:[^\p{C}\uFFFD]|\s)+$/u.test(decoded);
}
