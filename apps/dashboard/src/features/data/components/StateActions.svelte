<script lang="ts">
  import { StateHistory } from '@quorate/contract';
  import type { Place } from '../logic/state-rows.js';
  import { readJson } from '../state/kv-api.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { restMsAfter, type StateBrowser } from '../state/state-browser.svelte.js';
  import ReadProblem from './ReadProblem.svelte';
  import StateEntry from './StateEntry.svelte';

  /** The latest actions that have changed a state, or one value of it. Render it again for another place. */
  const { place, browser }: { place: Place; browser: StateBrowser } = $props();

  /** Where the page of older actions begins. Empty for the latest ones, which follow the state. */
  let from = $state('');
  const read = new LiveRead(
    (): string => `${from} ${browser.revisionOf(place.state, read.problem)}`,
    (source) => {
      const route = `/states/${encodeURIComponent(place.state)}/history`;
      return readJson(source, route, StateHistory, { path: place.path, from });
    },
    restMsAfter,
  );
  const page = $derived(read.answer?.value);
</script>

<h3>{from ? 'Older' : 'Latest'} actions{place.path ? ' that changed this value' : ''}</h3>
{#if read.problem}
  <ReadProblem problem={read.problem} />
{:else if page}
  <p class="note">
    {#if !place.path}Select a value to see which actions changed it.{/if}
    {#if /\/\d+(\/|$)/.test(place.path)}
      In an array, the list follows the position, even if the item has moved.
    {/if}
    The log names only actions that changed something. An action has a time if this page was open.
  </p>
  <ol aria-label="Actions">
    {#each page.items as entry (entry.index)}<StateEntry {entry} state={place.state} />{/each}
  </ol>
  {#if page.isCompacted}
    <p class="note">Older actions are only in a snapshot, which keeps just their outcome.</p>
  {:else if page.items.length === 0}
    <p class="note">None in this part of the log.</p>
  {/if}
  <div class="buttons">
    {#if from}<button type="button" class="button" onclick={() => (from = '')}>Latest</button>{/if}
    {#if page.next !== null}
      <button type="button" class="button" data-repeats onclick={() => (from = String(page.next))}>
        Older
      </button>
    {/if}
  </div>
{:else}
  <p class="note">Reading…</p>
{/if}
