<script lang="ts">
  import { useI18n, useTimeRange } from '../../../state/context.js';
  import { lengths } from '../../../state/time-range.svelte.js';

  /** Selects the length of the visible range. */
  const i18n = useI18n();
  const range = useTimeRange();
  const words = $derived(i18n.t.time);
  const value = $derived(lengths.find((ms) => ms === range.lengthMs));

  function choose(text: string): void {
    if (text !== '') range.show(Number(text));
  }
</script>

<div>
  <select
    class="button"
    aria-label={words.follow}
    value={value?.toString() ?? ''}
    onchange={({ currentTarget }) => choose(currentTarget.value)}
  >
    {#each lengths as ms (ms)}
      <option value={ms.toString()}>{words.last(ms)}</option>
    {/each}
    {#if value === undefined}
      <option value="">{words.part}: {words.last(range.lengthMs)}</option>
    {/if}
  </select>
  <button type="button" class="button" aria-label={words.zoomIn} onclick={() => range.zoom(1 / 2)}>
    +
  </button>
  <button type="button" class="button" aria-label={words.zoomOut} onclick={() => range.zoom(2)}>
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
