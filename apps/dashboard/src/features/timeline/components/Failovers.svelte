<script lang="ts">
  import { quantile } from '../../../history/quantile.js';
  import type { Span } from '../../../history/recording/kept-record.js';
  import type { Timeline } from '../../../history/timeline/timeline.js';
  import { integer, latency } from '../../../text/notation.js';
  import { useCluster } from '../../../state/context.js';
  import TimeLink from '../../events/TimeLink.svelte';
  import { failoversOf } from '../logic/failovers.js';
  import { timelineWords } from '../words.js';

  /** The latest changes of leader: why each happened, and how long its phases took. */
  const { timeline, span }: { timeline: Timeline; span: Span } = $props();

  const cluster = useCluster();
  const most = 8;
  const phases = ['detection', 'election', 'commit', 'total'] as const;

  const failovers = $derived(
    failoversOf(cluster.history, timeline).filter(
      ({ electedAt }) => electedAt >= span.from && electedAt <= span.to,
    ),
  );
  const totals = $derived(
    failovers.flatMap(({ planned, totalMs }) => (planned ? [] : (totalMs ?? []))),
  );
</script>

<section class="card" aria-labelledby="failovers-title">
  <h2 id="failovers-title">Changes of leader</h2>
  {#if totals.length > 1}
    <p class="eyebrow">
      {integer(totals.length)} unplanned changes: median {latency(quantile(totals, 0.5) ?? 0)},
      longest {latency(Math.max(...totals))}.
    </p>
  {/if}
  <ol>
    {#each failovers.slice(-most).reverse() as failover (failover.key)}
      <li>
        <p>{failover.to} won term {failover.term} after {failover.from}.</p>
        <TimeLink t={failover.electedAt} />
        <dl class="eyebrow">
          {#each phases as phase (phase)}
            {@const ms = failover[`${phase}Ms`]}
            {#if ms !== null}
              <div>
                <dt>{timelineWords.failovers[phase]}</dt>
                <dd>{latency(ms)}</dd>
              </div>
            {/if}
          {/each}
        </dl>
      </li>
    {:else}
      <li class="eyebrow">No leader changes in this period.</li>
    {/each}
  </ol>
</section>

<style>
  section {
    padding: var(--space-3) var(--space-4);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
    gap: 0 var(--space-3);
    align-items: baseline;
    margin-top: var(--space-2);
  }

  dl,
  div {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    gap: 0 var(--space-1);
  }

  dd {
    margin-right: var(--space-3);
    color: var(--ink);
    font-weight: 600;
  }
</style>
