/** In the order of their tabs. The types demand a loader and a chord in `app/` for each page. */
export const pages = ['cluster', 'nodes', 'data', 'metrics'] as const;
export type Page = (typeof pages)[number];

/** The pages that apply to a cluster. */
export function pagesOf({ hasStore }: { readonly hasStore: boolean | undefined }): readonly Page[] {
  return pages.filter((page) => hasStore === true || page !== 'data');
}

export interface Route {
  readonly page: Page;
  /** What the page shows in detail, for example a node's id; null for the whole page. */
  readonly item: string | null;
  /** Selection, time and filters. */
  readonly params: Readonly<Record<string, string>>;
  /** The unknown page name in the address. `page` is then the first page. */
  readonly missing?: string;
}

/** For example `#/nodes/n1?t=5`. A fragment, so that the page works on any server and from a file. */
export function href(page: Page, item: string | null = null, params: Route['params'] = {}): string {
  const query = new URLSearchParams(params).toString();
  const path = item === null ? page : `${page}/${encodeURIComponent(item)}`;
  return `#/${path}${query === '' ? '' : `?${query}`}`;
}

export function routeOf(hash: string): Route {
  const [path = '', query = ''] = hash.replace(/^#\/?/, '').split('?');
  const [name = '', item] = path.split('/');
  const page = pages.find((candidate) => candidate === name);
  return {
    page: page ?? 'cluster',
    ...(page === undefined && name !== '' ? { missing: decoded(name) } : {}),
    item: item ? decoded(item) : null,
    params: Object.fromEntries(new URLSearchParams(query)),
  };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The list of lessons in the playground, which the supervisor serves beside this page. */
export const lessonsUrl = 'playground/?lesson';
