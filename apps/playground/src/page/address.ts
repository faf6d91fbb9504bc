// The query of the address names a run, a lesson, a puzzle or an exercise. Its hash belongs to the dashboard.

let shownQuery = location.search;

export function replaceAddress(address: string | URL): void {
  history.replaceState(null, '', address);
  shownQuery = location.search;
}

/** Lets Back return to the present address. */
export const keepAddress = (): void => history.pushState(null, '', location.href);

/** Takes the time of a rewind out of the address. */
export const hashWithoutTime = (): string =>
  /[?&]t=/.test(location.hash) ? location.hash.replace(/\?.*/, '') : location.hash;

/** Calls `open` when Back or Forward has led to another query. */
export function followHistory(open: () => unknown): void {
  addEventListener('popstate', () => {
    if (location.search === shownQuery) return;
    shownQuery = location.search;
    open();
  });
}
