<script lang="ts">
  import { KeyCount } from '@quorate/contract';
  import { useRouter } from '../../../state/context.js';
  import { count } from '../../../text/phrases.js';
  import { visible } from '../../../text/visible.js';
  import { groupsAround } from '../logic/branch.js';
  import { readJson } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import HistorySection from './HistorySection.svelte';
  import PaneHead from './PaneHead.svelte';
  import RemovalDialog from './RemovalDialog.svelte';
  import Usage from './Usage.svelte';

  interface Props {
    /** Empty for all keys. */
    readonly prefix: string;
    readonly go: (target: { readonly prefix?: string }) => void;
  }
  /** The key count and the actions of a folder, or of the whole store. */
  const { prefix, go }: Props = $props();

  const restMs = 500;
  const router = useRouter();
  const store = useLiveStore();
  const whyNot = useWhyNot();
  const removal = $derived(
    prefix === '' ? 'Delete all keys' : `Delete all keys in ${visible(prefix)}`,
  );
  const isSearch = $derived(Boolean(router.params.q));
  let isRemoving = $state(false);
  let showsUsage = $state(false);

  const read = new LiveRead(
    () => store.revisionOf(groupsAround(prefix).at(-1) ?? ''),
    (source) =>
      readJson({ ...source, consistency: 'local' }, '/kv', KeyCount, { prefix, count: 'true' }),
    () => restMs,
  );
  const total = $derived(read.problem ? undefined : read.answer?.value);
</script>

<article class="pane" aria-labelledby="key-title" data-testid="group">
  <PaneHead name={prefix} {go} />
  <p class="total" data-field="count">{total ? count(total.keys, 'key') : '…'}</p>
  <p class="note">{whyNot(prefix) ?? 'Select a key to see or edit its value.'}</p>
  <HistorySection selected={{ prefix }} />
  {#if prefix !== ''}
    <details bind:open={showsUsage}>
      <summary>Storage used by this folder</summary>
      {#if showsUsage}
        <div class="pane"><Usage {prefix} /></div>
      {/if}
    </details>
  {/if}
  <p>
    <button
      type="button"
      class="button"
      disabled={isSearch || whyNot(prefix) !== null}
      onclick={() => (isRemoving = true)}
    >
      <span class="clamped">{removal}…</span>
    </button>
  </p>
  {#if isSearch}
    <p class="note">
      This button would also delete keys that the search does not show. Clear the search first.
    </p>
  {/if}
</article>

{#if isRemoving}<RemovalDialog title={removal} {prefix} onclose={() => (isRemoving = false)} />{/if}

<style>
  /* A rare and destructive action must not attract the eye. Its dialog has the warning. */
  button {
    background: none;
    color: var(--ink-soft);
  }

  .total {
    font-size: var(--text-xl);
    font-weight: 600;
  }
</style>
