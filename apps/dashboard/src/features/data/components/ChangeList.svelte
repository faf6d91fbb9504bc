<script lang="ts">
  import type { HistoryItem } from '@quorate/client';
  import { untrack } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { backend } from '../../../api/backend.js';
  import { integer } from '../../../text/notation.js';
  import { visible } from '../../../text/visible.js';
  import { ChangePages } from '../state/change-pages.svelte.js';
  import type { KeySelection } from '../state/kv-api.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import ChangeRow from './ChangeRow.svelte';
  import ReadProblem from './ReadProblem.svelte';
  import UndoCommand from './UndoCommand.svelte';

  /** The changes of a key or folder that one node remembers, newest first. */
  const { selected }: { selected: KeySelection } = $props();

  const store = useLiveStore();
  const prefix = $derived(typeof selected === 'string' ? null : selected.prefix);
  // The command rejects an empty prefix, and cannot reach a simulated cluster.
  const hasCommand = $derived(Boolean(prefix) && !backend().isSimulated);
  const picked = new SvelteSet<number>();
  const range = $derived({ from: Math.min(...picked), to: Math.max(...picked) });
  let opened = $state.raw<HistoryItem | null>(null);
  const isPaused = $derived(opened !== null || picked.size > 0);
  const pages = new ChangePages(
    untrack(() => selected),
    () => isPaused,
  );
  const { page, problem } = $derived(pages);

  // A row of the previous page must not keep the list paused.
  $effect(() => {
    void page;
    opened = null;
  });

  /** Opening a row closes the previous one, which then reports that too. */
  function toggle(change: HistoryItem, isOpen: boolean): void {
    if (isOpen || opened === change) opened = isOpen ? change : null;
  }
</script>

{#if problem?.code === 'not-found'}
  <p class="note">
    {store.source?.address.id} keeps no history, because it runs an older release. Upgrade it, or
    choose another node under Read from.
  </p>
{:else if problem}
  <ReadProblem {problem} again={pages.retry} />
{:else if page}
  <p class="note" data-field="reach">
    The history of {page.nodeId} reaches back to index {integer(page.completeFrom)}.
    {#if page.items.length === 0}
      It has no {pages.hasNewer ? 'older ' : ''}changes of this
      {prefix === null ? 'key' : 'folder'}.
    {:else}
      Click a change to see and restore the value before it.
      {#if hasCommand}To undo many, select the first and the last.{/if}
      {#if prefix === '' && !backend().isSimulated}To undo many, open their folder.{/if}
    {/if}
  </p>
  <ol>
    {#each page.items as change (`${change.index} ${change.key}`)}
      {const { index, key } = $derived(change)}
      <li>
        {#if hasCommand}
          <input
            type="checkbox"
            aria-label="Select entry {index}, which changed {visible(key)}"
            indeterminate={!picked.has(index) && range.from < index && index < range.to}
            checked={picked.has(index)}
            onchange={() => picked.delete(index) || picked.add(index)}
          />
        {/if}
        <ChangeRow
          {change}
          {prefix}
          bind:isOpen={() => opened === change, (isOpen) => toggle(change, isOpen)}
        />
      </li>
    {/each}
  </ol>
  {#if isPaused}<p class="eyebrow">The list is paused while a change is open or selected.</p>{/if}
  {#if prefix && picked.size > 0}
    <UndoCommand {prefix} {range} nodeId={page.nodeId} onclear={() => picked.clear()} />
  {/if}
{:else}
  <p class="note">Reading…</p>
{/if}
{#if pages.hasNewer || page?.next}
  <div class="buttons">
    <button
      type="button"
      class="button"
      disabled={!pages.hasNewer}
      data-repeats
      onclick={pages.newer}
    >
      Newer
    </button>
    <button type="button" class="button" disabled={!page?.next} data-repeats onclick={pages.older}>
      Older
    </button>
  </div>
{/if}

<style>
  li {
    display: flex;
    align-items: start;
    gap: var(--space-1);
    border-top: 1px solid var(--line);
  }

  input {
    margin-top: 0.45rem;
  }
</style>
