import type { Page } from '../state/route.js';
import type { Cluster } from '../state/cluster.svelte.js';

/** The host of a cluster that runs elsewhere, or else the beginning of its id. */
export function clusterName({ history, view }: Cluster): string | null {
  const url = history.processes.at(view.at)?.list.elsewhere?.[0]?.url ?? '';
  if (URL.canParse(url)) return new URL(url).host;
  return view.configuration.clusterId?.slice(0, 8) ?? null;
}

/** The tab keeps under this key the address of the real dashboard from which it has opened the playground. */
export const wayBackKey = 'quorate.way-back';

/** `Cluster` */
export const pageName = (page: Page): string => page.charAt(0).toUpperCase() + page.slice(1);
