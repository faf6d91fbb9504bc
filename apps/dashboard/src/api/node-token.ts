import type { Access, AccessRole } from '@quorate/contract';
import { tabStorage } from './storage.js';

const storageKey = 'quorate.token';

/** What the nodes answer to the present token. */
interface TokenListener {
  accepted(access: Access): void;
  unknown(): void;
  /** The token is valid, but a request needed this higher role. */
  needs(role: AccessRole): void;
}

/** The user's token for the nodes. It is kept until the browser tab is closed. */
class NodeToken {
  #value = tabStorage()?.getItem(storageKey) ?? '';
  #listener: TokenListener | null = null;

  /** null: the nodes need no token, or the user has not entered one yet. */
  get value(): string | null {
    return this.#value === '' ? null : this.#value;
  }

  /** The next requests use the token, and so does the next attempt of each socket. An empty text removes the token. */
  keep(value: string): void {
    this.#value = value;
    tabStorage()?.setItem(storageKey, value);
  }

  /** @param sent the token of that socket. The user may have entered another token since */
  accepted(sent: string | null, access: Access): void {
    if (sent === this.value) this.#listener?.accepted(access);
  }

  /** Call this with the error code of each failed request. Codes that are not about the token are ignored. */
  refused(sent: string | null, code: string | undefined): void {
    if (sent !== this.value) return;
    if (code === 'unauthorized') this.#listener?.unknown();
    if (code === 'needs-writer') this.#listener?.needs('writer');
    if (code === 'needs-operator') this.#listener?.needs('operator');
  }

  /** Only the latest listener is active. */
  listen(listener: TokenListener): void {
    this.#listener = listener;
  }
}

export const nodeToken = new NodeToken();
