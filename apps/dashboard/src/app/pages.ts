import type { Component } from 'svelte';
import Cluster from '../features/cluster/Cluster.svelte';
import type { Page } from '../state/route.js';
import type { I18n } from '../state/i18n.svelte.js';

const loaders: Readonly<
  Record<Exclude<Page, 'cluster'>, () => Promise<{ readonly default: Component }>>
> = {
  nodes: () => import('../features/nodes/Nodes.svelte'),
  data: () => import('../features/data/Data.svelte'),
  timeline: () => import('../features/timeline/Timeline.svelte'),
  metrics: () => import('../features/metrics/Metrics.svelte'),
};

/** Loads a page when it is first opened. The first page and its words are always there. */
export async function loadPage(page: Page, i18n: I18n): Promise<Component> {
  if (page === 'cluster') return Cluster;
  const [loaded] = await Promise.all([loaders[page](), i18n.loadPageWords()]);
  return loaded.default;
}
