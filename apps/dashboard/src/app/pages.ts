import type { Component } from 'svelte';
import Cluster from '../features/cluster/Cluster.svelte';
import type { Page } from '../state/route.js';

const loaders: Readonly<
  Record<Exclude<Page, 'cluster'>, () => Promise<{ readonly default: Component }>>
> = {
  nodes: () => import('../features/nodes/Nodes.svelte'),
  data: () => import('../features/data/Data.svelte'),
  metrics: () => import('../features/metrics/Metrics.svelte'),
};

/** Loads a page when it is first opened. The first page needs no promise, for which `{#await}` would mount it again. */
export function loadPage(page: Page): Component | Promise<Component> {
  return page === 'cluster' ? Cluster : loaders[page]().then((loaded) => loaded.default);
}
