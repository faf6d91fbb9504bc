<script lang="ts">
  import { logsOf, termAt } from '../../../history/logs/node-log.js';
  import { cellOf, markOf } from '../logs/log-cells.js';
  import { useCluster } from '../../../state/context.js';
  import { useWhyNoTrace } from '../why-no-trace.js';
  import EntryContent from './EntryContent.svelte';
  import EntryTimes from './EntryTimes.svelte';
  import Facts from './Facts.svelte';
  import { integer } from '../../../text/notation.js';
  import { clusterPageWords } from '../words.js';

  /** One entry of one node's log. `subject` is the node and the index, as `n1:42`. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const whyNoTrace = useWhyNoTrace();
  const node = $derived(subject.slice(0, subject.lastIndexOf(':')));
  const index = $derived(Number(subject.slice(subject.lastIndexOf(':') + 1)));
  const view = $derived(cluster.view);
  const logs = $derived(logsOf(cluster.history, view));
  const log = $derived(logs.find(({ id }) => id === node));
  const leader = $derived(logs.find(({ id }) => id === view.leadership.leader) ?? null);
  const term = $derived(log ? termAt(log, index) : null);
  const mark = $derived(log ? markOf(log, index) : null);
</script>

{#if whyNoTrace()}
  <p>{whyNoTrace()}</p>
{:else if log && index >= 1 && index <= log.last}
  <p class="title">Entry {integer(index)} of {node}</p>
  <Facts>
    <dt>Term</dt>
    <dd class="mono">{term ?? '?'}</dd>
    <dt>State</dt>
    <dd>
      {clusterPageWords.log.cells[cellOf(log, leader, log.last, index)]}{mark
        ? `; ${clusterPageWords.log.marks[mark]}`
        : ''}
    </dd>
  </Facts>
  {#if index >= log.first}
    <EntryContent {node} {index} />
  {/if}
  {#if term !== null}
    <EntryTimes {index} {term} />
  {/if}
{:else}
  <p>{node} has no entry {integer(index)} in its log.</p>
{/if}

<style>
  .title {
    margin-bottom: var(--space-2);
    font-weight: 600;
  }
</style>
