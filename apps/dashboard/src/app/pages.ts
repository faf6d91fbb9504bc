import type { Component } from 'svelte';
import type { Page } from '../state/route.js';
import type { I18n } from '../state/i18n.svelte.js';
import Overview from '../features/overview/Overview.svelte';

const loaders: Readonly<
  Record<Exclude<Page, 'overview'>, () => Promise<{ readonly default: Component }>>
> = {
  stage: () => import('../features/stage/Stage.svelte'),
  nodes: () => import('../features/nodes/Nodes.svelte'),
  data: () => import('../features/data/Data.svelte'),
  timeline: () => import('../features/timeline/Timeline.svelte'),
  chaos: () => import('../features/chaos/Chaos.svelte'),
  members: () => import('../features/members/Members.svelte'),
  metrics: () => import('../features/metrics/Metrics.svelte'),
};

/** Loads the panel with the lessons when it is first opened. */
export async function loadLessons(i18n: I18n): Promise<Component> {
  const [loaded] = await Promise.all([
    import('../features/lessons/Lessons.svelte'),
    i18n.loadPageWords(),
  ]);
  return loaded.default;
}

/** Loads a page when it is first opened. The Overview and its words are always there. */
export async function loadPage(page: Page, i18n: I18n): Promise<Component> {
  if (page === 'overview') return Overview;
  const [loaded] = await Promise.all([loaders[page](), i18n.loadPageWords()]);
  return loaded.default;
}
