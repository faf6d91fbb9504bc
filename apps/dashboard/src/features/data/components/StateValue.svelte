<script lang="ts">
  import type { Place } from '../logic/state-rows.js';
  import { LiveRead } from '../state/live-read.svelte.js';
  import { readLevel, restMsAfter, type StateBrowser } from '../state/state-browser.svelte.js';
  import ReadProblem from './ReadProblem.svelte';

  /** More of one value than its row has room for. Render it again for another place. */
  const { place, browser }: { place: Place; browser: StateBrowser } = $props();

  const read = new LiveRead(
    (): string => browser.revisionOf(place.state, read.problem),
    (source) => readLevel(source, place, 0, 1),
    restMsAfter,
  );
  const value = $derived(read.answer?.value);
</script>

{#if read.problem}
  <ReadProblem problem={read.problem} />
{:else if value}
  <div>
    <p class="eyebrow">{value.kind}</p>
    <p class="mono" data-field="value">{value.preview}</p>
  </div>
{:else}
  <p class="note">{value === null ? 'This value no longer exists.' : 'Reading…'}</p>
{/if}

<style>
  [data-field] {
    white-space: pre-wrap;
  }
</style>
