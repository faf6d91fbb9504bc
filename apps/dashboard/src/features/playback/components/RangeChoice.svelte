<script lang="ts">
  import { useTimeRange } from '../../../state/context.js';
  import { lengths } from '../../../state/time-range.svelte.js';
  import { timeWords } from '../words.js';

  /** Selects the length of the visible range. */
  const range = useTimeRange();
  const value = $derived(lengths.find((ms) => ms === range.lengthMs));

  function choose(text: string): void {
    if (text !== '') range.show(Number(text));
  }
</script>

<div>
  <select
    class="button"
    aria-label="Show the last"
    value={value?.toString() ?? ''}
    onchange={({ currentTarget }) => choose(currentTarget.value)}
  >
    {#each lengths as ms (ms)}
      <option value={ms.toString()}>{timeWords.last(ms)}</option>
    {/each}
    {#if value === undefined}
      <option value="">selection: {timeWords.last(range.lengthMs)}</option>
    {/if}
  </select>
  <button
    type="button"
    class="button"
    aria-label="Show less time"
    onclick={() => range.zoom(1 / 2)}
  >
    +
  </button>
  <button type="button" class="button" aria-label="Show more time" onclick={() => range.zoom(2)}>
    −
  </button>
</div>

<style>
  div {
    display: flex;
    gap: var(--space-1);
  }

  select {
    max-width: 9rem;
  }
</style>
