// The query of the address names a run, a lesson, a puzzle or an exercise. Its hash belongs to the dashboard.

let shownQuery = location.search;

export function replaceAddress(address: string | URL): void {
  history.replaceState(null, '', address);
  shownQuery = location.search;
}

/** Lets Back return to the present address. */
export const keepAddress = (): void => history.pushState(null, '', location.href);

/** Whether this page was loaded by a reload, Back or Forward, and not opened anew. */
export function isRevisit(): boolean {
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return load?.type === 'reload' || load?.type === 'back_forward';
}

/** Calls `open` when Back or Forward has led to another query. */
export function followHistory(open: () => unknown): void {
  addEventListener('popstate', () => {
    if (location.search === shownQuery) return;
    shownQuery = location.search;
    open();
  });
}
