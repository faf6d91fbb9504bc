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

/** Loads a page when it is first opened. The first page is always there. */
export async function loadPage(page: Page): Promise<Component> {
  if (page === 'cluster') return Cluster;
  return (await loaders[page]()).default;
}
