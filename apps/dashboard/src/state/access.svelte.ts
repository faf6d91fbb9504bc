import { type Access as Granted, AccessRole, type TokenScope } from '@quorate/contract';
import { forgetLogin, loginSecret } from '../api/login.js';
import { nodeToken } from '../api/node-token.js';

/** What the nodes allow this page to do, and the dialog for another token. */
export class Access {
  #granted = $state.raw<Granted | null>(null);
  #neededRole = $state<AccessRole | null>(null);
  #hasOwnToken = $state(nodeToken.value !== null);
  #hasLogin = $state(loginSecret() !== null);
  #isRefused = $state(false);
  #isAsking = $state(false);
  /** What the page was granted before a new login, until a node has accepted that login. */
  #beforeLogin: Granted | null = null;

  /**
   * @param reconnect opens the sockets again: a node reads the token only when a socket connects
   * @param startOver replaces the page by one that has none of its values
   */
  constructor(
    private readonly reconnect: () => void,
    private readonly startOver: () => void,
  ) {
    nodeToken.listen({
      accepted: (access) => {
        const before = this.#beforeLogin ?? access;
        [this.#granted, this.#beforeLogin] = [access, null];
        if (JSON.stringify(before) !== JSON.stringify(access)) startOver();
      },
      unknown: () => {
        // The user may have closed the dialog, so it opens only after the first refusal of a token.
        if (!this.#isRefused) this.ask();
        this.#isRefused = true;
      },
      needs: (role) => {
        this.#neededRole = role;
        this.#isAsking = true;
      },
    });
  }

  /** null if the nodes have no tokens, or have not answered yet. */
  get role(): AccessRole | null {
    return this.#granted?.role ?? null;
  }

  /** The prefixes that the token may use. A scoped token gets no log, trace or backups. */
  get scope(): TokenScope | null {
    return this.#granted?.limits ?? null;
  }

  /** The role that a refused request needed, if the dialog was opened for that reason. */
  get neededRole(): AccessRole | null {
    return this.#neededRole;
  }

  /** Whether the user has entered a token. Without one, the supervisor may add its own. */
  get hasOwnToken(): boolean {
    return this.#hasOwnToken;
  }

  /** Whether this browser has opened a login link. */
  get hasLogin(): boolean {
    return this.#hasLogin;
  }

  /** Whether a node wants a token, or does not know this one. */
  get isRefused(): boolean {
    return this.#isRefused;
  }

  /** Whether the dialog for the token is open. */
  get isAsking(): boolean {
    return this.#isAsking;
  }

  /** True while the role is unknown: the node then decides. */
  allows(needed: AccessRole): boolean {
    const roles = AccessRole.options;
    return this.role === null || roles.indexOf(this.role) >= roles.indexOf(needed);
  }

  readonly ask = (): void => {
    this.#neededRole = null;
    this.#isAsking = true;
  };

  readonly cancel = (): void => {
    this.#isAsking = false;
  };

  readonly forget = (): void => this.use('');

  /** Forgets the login, this tab's own token, and all that the page has read with them. */
  readonly logOut = (): void => {
    forgetLogin();
    nodeToken.keep('');
    this.startOver();
  };

  use(token: string): void {
    const isOther = token !== (nodeToken.value ?? '');
    nodeToken.keep(token);
    this.#hasOwnToken = token !== '';
    this.#granted = null;
    this.#isRefused = false;
    this.#isAsking = false;
    if (isOther) this.startOver();
    else this.reconnect();
  }

  /**
   * Call this when another tab has opened a login link. A restarted server usually has the same
   * token as before, so the page keeps its unsaved edits unless the nodes grant something else.
   */
  loggedIn(): void {
    this.#hasLogin = true;
    this.#beforeLogin ??= this.#granted;
    const keepsOwnToken = !this.#isAsking && !this.#isRefused;
    this.use(keepsOwnToken ? (nodeToken.value ?? '') : '');
  }
}
