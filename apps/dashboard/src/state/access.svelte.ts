import { nodeToken } from '../api/node-token.js';

/** Each role may do everything that those before it may. */
const roles = ['reader', 'writer', 'operator'] as const;
export type AccessRole = (typeof roles)[number];

/** Whether the nodes accept this page, or want another token from its user. */
export class Access {
  #isRefused = $state(false);
  #isAsking = $state(false);
  /** null while it is unknown. */
  role = $state<AccessRole | null>(null);

  constructor() {
    nodeToken.listen(() => {
      // The user may have closed the dialog, so it opens only after the first refusal of a token.
      if (!this.#isRefused) this.#isAsking = true;
      this.#isRefused = true;
    });
  }

  /** True while the role is unknown: the node then decides. */
  allows(needed: AccessRole): boolean {
    return this.role === null || roles.indexOf(this.role) >= roles.indexOf(needed);
  }

  get isRefused(): boolean {
    return this.#isRefused;
  }

  /** Whether the dialog for the token is open. */
  get isAsking(): boolean {
    return this.#isAsking;
  }

  readonly ask = (): void => {
    this.#isAsking = true;
  };

  readonly cancel = (): void => {
    this.#isAsking = false;
  };

  use(token: string): void {
    nodeToken.keep(token);
    this.#isRefused = false;
    this.#isAsking = false;
  }
}
