import { useCluster } from '../../../state/context.js';
import { chooseNode } from '../logic/choose-node.js';
import { LiveStore, provideLiveStore } from './live-store.svelte.js';

/**
 * Provides a store for a notice that any page may show: it subscribes to no keys. Call it while a component is created.
 * @returns the revision for its reads, which changes at most once in `everyMs`
 */
export function provideQuietStore(everyMs = 10_000): () => number {
  const cluster = useCluster();
  const node = $derived(chooseNode(cluster.present, null));
  const id = $derived(node?.id);
  const url = $derived(id && cluster.addressOf(id)?.url);
  // Any other read would send messages, which the ring shows.
  const source = $derived(
    id && url ? ({ address: { id, url }, consistency: 'local' } as const) : null,
  );
  let revision = $state(0);
  $effect(() => {
    const follow = () => document.hidden || (revision = node?.status?.appliedIndex ?? 0);
    const timer = setInterval(follow, everyMs);
    return () => clearInterval(timer);
  });
  provideLiveStore(
    new LiveStore({
      source: () => source,
      root: () => '',
      appliedIndex: () => 0,
      shouldWatch: () => false,
    }),
  );
  return () => revision;
}
