import { CannotApplyError, RefusedCommandError } from 'quorate/raft';

/** @typedef {{ type: 'set', key: string, value: string } | { type: 'remove', key: string }} Change */

export const encode = (/** @type {unknown} */ value) => Buffer.from(JSON.stringify(value));
const decode = (/** @type {Uint8Array} */ data) => JSON.parse(new TextDecoder().decode(data));

/** The state machine. Every node applies the same changes in the same order. */
export class Store {
  /** @type {Map<string, string>} */
  #values = new Map();

  /** @param {string} key */
  get(key) {
    return this.#values.get(key) ?? null;
  }

  /**
   * Use no clock, random number or I/O here, and never change what an existing command does.
   * @param {import('quorate/raft').Command} command
   */
  apply({ data }) {
    const change = /** @type {Change} */ (decode(data));
    const previous = this.get(change.key);
    if (change.type === 'set') this.#values.set(change.key, change.value);
    else if (change.type === 'remove') {
      // Rejects only this command. Any other error stops the node.
      if (previous === null) throw new RefusedCommandError('There is no such key.');
      this.#values.delete(change.key);
    } else {
      // Newer nodes may apply this change, so rejecting it would make the states diverge.
      throw new CannotApplyError('Unknown change type. Upgrade this node.');
    }
    return { previous };
  }

  *snapshot() {
    const entries = [...this.#values];
    for (let at = 0; at < entries.length; at += 100) yield encode(entries.slice(at, at + 100));
  }

  /** @returns {import('quorate/raft').Restoration} */
  restore() {
    const values = new Map();
    return {
      write: (chunk) => {
        for (const [key, value] of decode(chunk)) values.set(key, value);
      },
      finish: () => (this.#values = values),
    };
  }
}
