<script lang="ts">
  import type { LogEntry } from '@quorate/contract';
  import { problemOf } from '../../../api/failure.js';
  import { readEntry } from '../../../api/node-api.js';
  import { logsOf, termAt } from '../../../history/logs/node-log.js';
  import { useCluster, usePlayhead } from '../../../state/context.js';
  import { failureText } from '../../../text/failure.js';
  import { integer } from '../../../text/notation.js';
  import { visible, visibleInQuotes } from '../../../text/visible.js';
  import ActionsOfEntry from '../../data/ActionsOfEntry.svelte';
  import { useWhyNoTrace } from '../why-no-trace.js';
  import { describeEffects } from './effects.js';
  import { cellOf, cellTexts, descriptionOf, type EntryMark, markOf, marks } from './log-cells.js';

  /** One entry of one node's log. `subject` is the node and the index, as `n1:42`. */
  const { subject }: { subject: string } = $props();

  const cluster = useCluster();
  const playhead = usePlayhead();
  const whyNoTrace = useWhyNoTrace();

  const node = $derived(subject.slice(0, subject.lastIndexOf(':')));
  const index = $derived(Number(subject.slice(subject.lastIndexOf(':') + 1)));
  const logs = $derived(logsOf(cluster.history, cluster.view));
  const log = $derived(logs.find(({ id }) => id === node));
  const leader = $derived(logs.find(({ id }) => id === cluster.view.leadership.leader) ?? null);
  const cell = $derived(log && index >= 1 ? cellOf(log, leader, Infinity, index) : 'missing');
  const term = $derived(log ? termAt(log, index) : null);
  const url = $derived(playhead.isLive ? cluster.addressOf(node)?.url : undefined);
</script>

{#snippet fact(name: string, value: string | null | undefined)}
  {#if typeof value === 'string'}
    <dt>{name}</dt>
    <dd>{value}</dd>
  {/if}
{/snippet}

{#snippet content(entry: LogEntry, mark: EntryMark, url: string)}
  {const { command, subject, condition, effects, bytes } = $derived(entry)}
  <dl>
    {@render fact('Effect', effects && describeEffects(effects))}
    {@render fact('Kind', mark && marks[mark].text)}
    {@render fact('Command', command && `${command.operation} '${visible(command.key)}'`)}
    {#if command?.operation === 'set'}{@render fact('Value', command.preview ?? 'not text')}{/if}
    {@render fact(mark ? 'Members' : command ? 'Options' : 'Command', descriptionOf(entry))}
    {@render fact(command ? 'Only if' : 'Condition', condition && visibleInQuotes(condition))}
    {@render fact('Bytes', integer(bytes))}
  </dl>
  {#if subject?.state !== undefined && effects?.[0]?.changed}
    <ActionsOfEntry node={{ id: node, url }} state={subject.state} {index} />
  {/if}
{/snippet}

{#if whyNoTrace()}
  <p>{whyNoTrace()}</p>
{:else if log && cell !== 'missing'}
  <h3>Entry {integer(index)} of {node}</h3>
  <dl>
    {@render fact('Term', String(term ?? '?'))}
    {@render fact('State', cellTexts[cell])}
  </dl>
  {#if url === undefined}
    <p class="eyebrow">
      {cluster.recording
        ? 'A recording has no content of entries.'
        : 'Go back to live to read its content.'}
    </p>
  {:else if cell !== 'compacted'}
    <!-- An entry is read again when it is applied, because it then has an effect. -->
    {#key `${term} ${cell}`}
      {#await readEntry({ id: node, url }, index) then entry}
        {#if entry}{@render content(entry, markOf(log, index, entry), url)}{/if}
      {:catch problem}
        <p role="status">{failureText(problemOf(problem, 'read'))}</p>
      {/await}
    {/key}
  {/if}
{:else}
  <p>{node} has no entry {integer(index)} in its log.</p>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: 5rem minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
    margin-block: var(--space-1);
  }

  dt {
    color: var(--ink-faint);
  }

  dd {
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
</style>
