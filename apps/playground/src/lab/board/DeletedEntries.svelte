<script lang="ts">
  import { Square } from '@quorate/dashboard/cluster-parts';
  import type { DeletedEntry } from './playback.js';

  /** A row below a node's log, with the entries that the log once held. */
  const { entries, indexes }: { entries: readonly DeletedEntry[]; indexes: number[] } = $props();
  const shown = $derived(entries.filter(({ index }) => indexes.includes(index)));
</script>

{#if shown.length > 0}
  <div class="row" data-testid="deleted">
    <small>{shown[0]?.node} deleted</small>
    {#each shown as { index, term, value }, at (at)}
      <del style:grid-column={indexes.indexOf(index) + 2}>
        <Square state="conflicting" note="term {term}" value={value ?? 'no-op'} />
      </del>
    {/each}
  </div>
{/if}

<style>
  .row {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    align-items: center;
    color: var(--crit);
  }

  del {
    display: grid;
    height: min(var(--square), 2rem);
  }
</style>
