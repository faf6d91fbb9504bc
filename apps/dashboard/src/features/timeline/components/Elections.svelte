<script lang="ts">
  import type { Election } from '../../../history/timeline/elections.js';
  import { useI18n } from '../../../state/context.js';
  import ScrollArea from '../../../ui/ScrollArea.svelte';
  import { withoutRepeats } from '../logic/repeats.js';
  import ElectionRow from './ElectionRow.svelte';

  /** All elections: candidate, trigger, votes and result. */
  const { elections }: { elections: readonly Election[] } = $props();

  const i18n = useI18n();
  const words = $derived(i18n.t.timeline.elections);
  const columns = ['when', 'term', 'candidate', 'outcome', 'cause', 'votes', 'took'] as const;
  const most = 30;
  const rows = $derived(withoutRepeats(elections).reverse());
</script>

<section class="card" aria-labelledby="elections-title">
  <h2 id="elections-title">{words.title}</h2>
  {#if elections.length === 0}
    <p class="eyebrow">{words.none}</p>
  {:else}
    <ScrollArea name={words.title}>
      <table>
        <thead>
          <tr>
            {#each columns as column (column)}<th scope="col">{words[column]}</th>{/each}
          </tr>
        </thead>
        {#each rows.slice(0, most) as { election, times } (election.key)}
          <ElectionRow {election} {times} />
        {/each}
      </table>
    </ScrollArea>
    {#if rows.length > most}
      <p class="eyebrow">{words.older(rows.length - most)}</p>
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
