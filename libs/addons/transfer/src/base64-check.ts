import { decodeValue } from '@quorate/client/internals';
import type { Fields } from './records.js';

const base64 = /^[A-Za-z\d+/]*={0,2}$/;
/** Only this many characters of a text are decoded to see whether it is base64. Base64 needs a multiple of 4. */
const sampleLength = 64;
/** A single word with fewer characters is too often base64 by chance. */
const tellingLength = 8;

const etcdKeysAdvice =
  'the keys look like base64, as in records that were cut from an etcd export. To decode them, keep all their fields, as `jq -c .kvs[]` does';

/** Notices lines of only a key and a value that were cut from an export of etcd or Consul, and so are not meant as text. */
export class Base64Check {
  readonly #keys = new Base64Counter();
  readonly #values = new Base64Counter();

  add({ key, value }: Fields): void {
    this.#keys.add(key);
    this.#values.add(value);
  }

  get problem(): string | null {
    if (!this.#values.mayBeBase64) return null;
    const asText = 'To import them as text, add "encoding":"utf8" to each line';
    if (this.#keys.isEncodedText) return `${etcdKeysAdvice}. ${asText}`;
    if (!this.#values.isEncodedText) return null;
    return `the values look like base64, as in records that were cut from a Consul export. To decode them, keep all their fields, as \`jq -c .[]\` does. ${asText}`;
  }
}

/** Counts how many texts of one field look like base64 of readable text. */
class Base64Counter {
  mayBeBase64 = true;
  /** The characters of encoded texts minus those of other texts. Each text counts with at most `tellingLength`. */
  #balance = 0;

  add(text: unknown): void {
    if (!this.mayBeBase64 || text === '') return;
    this.mayBeBase64 = isBase64(text);
    this.#balance += Math.min(String(text).length, tellingLength) * (isEncodedText(text) ? 1 : -1);
  }

  get isEncodedText(): boolean {
    return this.mayBeBase64 && this.#balance >= tellingLength;
  }
}

function isBase64(text: unknown): text is string {
  return typeof text === 'string' && text.length % 4 === 0 && base64.test(text);
}

/** Whether this is base64 of readable text. */
function isEncodedText(text: unknown): boolean {
  if (!isBase64(text)) return false;
  const bytes = decodeValue(text.slice(0, sampleLength), 'base64');
  // The sample may end within a character.
  const decoded = new TextDecoder().decode(bytes, { stream: text.length > sampleLength });
  return /^(?:[^\p{C}\uFFFD]|\s)+$/u.test(decoded);
}
