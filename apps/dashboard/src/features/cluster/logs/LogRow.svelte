<script lang="ts">
  import type { LogEntry, Progress } from '@quorate/contract';
  import { type NodeLog, termAt } from '../../../history/logs/node-log.js';
  import { useI18n } from '../../../state/context.js';
  import { termStyle } from '../../../ui/palette.js';
  import { cellOf, markOf, markSigns, summaryOf } from './log-cells.js';
  import Square from './Square.svelte';

  interface Props {
    log: NodeLog;
    leader: NodeLog | null;
    /** What the leader knows about this log. */
    progress: Progress | undefined;
    indexes: readonly number[];
    /** The last index of any log. */
    end: number;
    /** The index that the keyboard is at. */
    cursor: number | null;
    showsValues: boolean;
    /** Whether a square has room for words beside its term and sign. */
    hasWords: boolean;
    contentOf: (index: number, term: number, node: string) => LogEntry | null;
    open: (index: number) => void;
  }

  /** The squares of one log, as items of the parent's grid. */
  const {
    log,
    leader,
    progress,
    indexes,
    end,
    cursor,
    showsValues,
    hasWords,
    contentOf,
    open,
  }: Props = $props();

  const i18n = useI18n();

  const words = $derived(i18n.t.clusterPage.log);
  const compacted = $derived(indexes.filter((index) => index < log.first).length);
  const isBehind = $derived(log.last < end && indexes.every((index) => index > log.last));
</script>

{#if compacted > 0}
  <div style:grid-column="span {compacted}">
    <Square state="compacted" value={words.snapshot(log.first - 1)} />
  </div>
{/if}
{#if isBehind}
  <div style:grid-column="2 / -1">
    <Square state="missing" value={words.behind(end - log.last)} quiet />
  </div>
{/if}
<!-- Keyed by column: under load, all indexes change with each update. -->
{#each isBehind ? [] : indexes.slice(compacted) as index, column (column)}
  {@const state = cellOf(log, leader, end, index)}
  {@const term = termAt(log, index)}
  {@const content = term === null ? null : contentOf(index, term, log.id)}
  {@const mark = markOf(log, index, content)}
  <div
    role="presentation"
    class={{
      match: progress?.match === index,
      next: progress?.next === index && progress.match !== index - 1,
      saved: index <= log.snapshot,
    }}
    title={[words.cell(log.id, index, term, state), content?.text].join('\n').trim()}
    data-entry="{log.id}:{index}"
    onclick={() => open(index)}
  >
    <Square
      {state}
      quiet={mark !== null}
      term={hasWords && term !== null ? i18n.t.clusterPage.term(term) : term}
      colour={term === null ? undefined : termStyle(term)}
      value={mark
        ? (hasWords ? words.shortMarks : markSigns)[mark]
        : showsValues && content
          ? summaryOf(content)
          : ''}
      outline={cursor === index ? 'var(--ink)' : undefined}
    />
  </div>
{/each}

<style>
  div {
    position: relative;
    display: grid;
    height: var(--square);
  }

  .match::after,
  .next::after {
    content: '';
    position: absolute;
    right: -2px;
    bottom: -2px;
    width: 7px;
    height: 7px;
    border: 1.5px solid var(--leader);
    border-radius: 50%;
    background: var(--surface);
  }

  .match::after {
    background: var(--leader);
  }

  .saved::before {
    content: '';
    position: absolute;
    inset: auto -2px -2px;
    border-top: 2px solid var(--ink-soft);
  }
</style>
