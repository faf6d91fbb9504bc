import { href, type Page, type Route, routeOf } from './route.js';

/** The current page, read from the address. */
export class Router {
  #route: Route;
  /** The address that `#route` was read from. */
  #known: string;

  #mayLeave: (() => boolean) | null = null;

  /** @param window whose address it is */
  constructor(private readonly window: Pick<Window, 'location' | 'history'>) {
    this.#known = window.location.hash;
    this.#route = $state.raw(routeOf(this.#known));
  }

  get page(): Page {
    return this.#route.page;
  }

  /** The unknown page name in the address; null if the page exists. */
  get missing(): string | null {
    return this.#route.missing ?? null;
  }

  get item(): string | null {
    return this.#route.item;
  }

  get params(): Route['params'] {
    return this.#route.params;
  }

  /** Goes to another page, with an entry in the browser's history. */
  go(page: Page, item: string | null = null, params: Route['params'] = {}): void {
    this.window.location.hash = href(page, item, params);
  }

  /** Changes parameters without an entry in the browser's history; null removes one. */
  set(changes: Readonly<Record<string, string | null>>): void {
    // The user has followed a link, and `hashchange` has not fired yet: do not overwrite its address.
    if (this.window.location.hash !== this.#known) return;
    const { page, item, params } = this.#route;
    const merged = Object.entries({ ...params, ...changes }).flatMap(([name, value]) =>
      value === null ? [] : [[name, value]],
    );
    this.#route = { page, item, params: Object.fromEntries(merged) as Route['params'] };
    this.window.history.replaceState(null, '', href(page, item, this.#route.params));
    this.#known = this.window.location.hash;
  }

  /**
   * Asks `mayLeave` before the page follows another address, until the returned function is called.
   */
  guard(mayLeave: () => boolean): () => void {
    this.#mayLeave = mayLeave;
    return () => (this.#mayLeave = null);
  }

  /** Call this when the address has changed. */
  readonly moved = (): void => {
    if (this.window.location.hash !== this.#known && this.#mayLeave?.() === false) {
      // A page cannot cancel Back, so it goes to its old address again.
      this.window.history.pushState(null, '', this.#known);
      return;
    }
    this.#known = this.window.location.hash;
    this.#route = routeOf(this.#known);
  };
}
