<script lang="ts" module>
  const latest = new WeakMap<object, Promise<number>>();

  /** One count at a time for each node, so that the counts of many groups do not take all connections. */
  function inTurn(source: object, count: () => Promise<number>): Promise<number> {
    const result = latest.get(source)?.then(count, count) ?? count();
    latest.set(source, result);
    return result;
  }
</script>

<script lang="ts">
  import { onDestroy } from 'svelte';
  import { useI18n } from '../../../state/context.js';
  import { groupsAround } from '../logic/branch.js';
  import { countKeys } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';

  /** The number of keys in a group at the chosen node. Render it again for another prefix. */
  const { prefix }: { prefix: string } = $props();

  /** A node counts by walking through the keys, which takes long for a large group. */
  const restFactor = 10;
  const i18n = useI18n();
  const store = useLiveStore();
  let isGone = false;
  onDestroy(() => (isGone = true));

  const count = new LiveRead(
    () => store.revisionOf(groupsAround(prefix).at(-1) ?? ''),
    (source) =>
      inTurn(source, async () =>
        isGone ? 0 : countKeys({ ...source, consistency: 'local' }, prefix),
      ),
    (tookMs) => tookMs * restFactor,
  );
</script>

{count.answer && !count.problem ? i18n.t.data.keyCount(count.answer.value) : '…'}
