<script lang="ts">
  import type { Election } from '../../../history/timeline/elections.js';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import { withoutRepeats } from '../logic/repeats.js';
  import ElectionRow from './ElectionRow.svelte';
  import { timelineWords } from '../words.js';
  import { integer } from '../../../text/notation.js';

  /** All elections: candidate, trigger, votes and result. */
  const { elections }: { elections: readonly Election[] } = $props();

  const columns = ['when', 'term', 'candidate', 'outcome', 'cause', 'votes', 'took'] as const;
  const most = 30;
  const rows = $derived(withoutRepeats(elections).reverse());
</script>

<section class="card" aria-labelledby="elections-title">
  <h2 id="elections-title">Elections</h2>
  {#if elections.length === 0}
    <p class="eyebrow">No elections in this period.</p>
  {:else}
    <ScrollArea name="Elections">
      <table>
        <thead>
          <tr>
            {#each columns as column (column)}<th scope="col">
                {timelineWords.elections[column]}
              </th>{/each}
          </tr>
        </thead>
        {#each rows.slice(0, most) as { election, times } (election.key)}
          <ElectionRow {election} {times} />
        {/each}
      </table>
    </ScrollArea>
    {#if rows.length > most}
      <p class="eyebrow">
        {integer(rows.length - most)} older elections are not shown. Choose a shorter period to see them.
      </p>
    {/if}
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
  }

  th {
    padding: var(--space-1) var(--space-3) var(--space-1) 0;
    border-bottom: 1px solid var(--line);
    color: var(--ink-faint);
    font-size: var(--text-s);
    font-weight: 400;
    text-align: left;
    white-space: nowrap;
  }
</style>
