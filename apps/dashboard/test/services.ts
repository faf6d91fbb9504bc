import { render } from '@testing-library/svelte';
import { type Component, flushSync } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { ClusterView } from '../src/history/cluster/cluster-view.js';
import { type Embedding, embeddingKey } from '../src/embedding.js';
import type { History } from '../src/history/history.js';
import { createServices, provideServices, type Services } from '../src/app/services.js';

/** The state of a page that shows this view, without sockets. */
export function servicesSeeing(view: ClusterView): Services & { see(next: ClusterView): void } {
  const services = createServices(window, null);
  const shown = new SvelteMap([['view', view]]);
  Object.defineProperty(services.cluster, 'view', { get: () => shown.get('view') });
  Object.defineProperty(services.cluster, 'present', { get: () => shown.get('view') });
  Object.defineProperty(services.cluster, 'hasStore', { value: true, configurable: true });
  return { ...services, see: (next) => void flushSync(() => shown.set('view', next)) };
}

/** Renders a component with these services in its context. */
export function renderWith<Props extends object>(
  services: Services,
  component: Component<Props>,
  props: NoInfer<Props>,
  embedding: Embedding = {},
) {
  const withContext: Component = (internals) => {
    provideServices(services);
    return component(internals, props);
  };
  return render(withContext, { context: new Map([[embeddingKey, embedding]]) });
}

/** The state of a page that shows one time of a history. */
export function servicesAt(history: History, t: number): Services {
  const services = servicesSeeing(history.viewAt(t));
  const { from = 0, to = 0 } = history.span ?? {};
  Object.defineProperty(services.cluster, 'history', { get: () => history });
  Object.defineProperty(services.cluster, 'hasStore', { get: () => history.hasStore });
  Object.defineProperty(services.cluster, 'bounds', {
    get: () => ({ from, to: Math.max(t, to), live: true }),
  });
  services.playhead.seek(t);
  return services;
}
