<script lang="ts">
  import type { LogEntry } from '@quorate/contract';
  import {
    cellOf,
    Glyph,
    markOf,
    type NodeLog,
    nodeStateOf,
    Square,
    summaryOf,
    termAt,
    termStyle,
  } from '@quorate/dashboard/cluster-parts';
  import { clusterPageWords, integer, useCluster, useRouter } from '@quorate/dashboard/parts';
  import { usePlayground } from '../../page/context.js';
  import type { Pointer } from '../lesson.js';
  import { colourOfTone, colourOfValue } from './colours.js';
  import Label from './Label.svelte';

  interface Props {
    logs: readonly NodeLog[];
    pointers: readonly Pointer[];
    /** Without them, each entry is filled and shows only its term, as in the paper's figure 7. */
    hasContents: boolean;
  }

  /** The logs as a lesson needs them: each entry by itself, and no marks that would give away the result. */
  const { logs, pointers, hasContents }: Props = $props();

  const playground = usePlayground();
  const cluster = useCluster();
  const router = useRouter();

  /** The least width of an entry with words, and that of the nodes' names, px. */
  const widths = { entry: 52, name: 40 };
  const figureColumns = 12;

  let width = $state(0);

  const end = $derived(Math.max(0, ...logs.map(({ last }) => last)));
  const fitting = $derived(Math.floor((width - widths.name) / widths.entry));
  const columns = $derived(
    hasContents ? Math.max(5, Math.min(fitting, Math.max(end, 8))) : figureColumns,
  );
  const from = $derived(Math.max(1, end - columns + 1));
  const indexes = $derived(Array.from({ length: columns }, (_, column) => from + column));
  const entryPointers = $derived(pointers.filter((pointer) => pointer.kind === 'entry'));

  function textOf(log: NodeLog, index: number, entry: LogEntry | null): string {
    const mark = markOf(log, index, entry);
    if (mark) return clusterPageWords.log.shortMarks[mark];
    if (entry === null) return '';
    if (entry.subject?.kind === 'txn') return 'add 1';
    return entry.command?.preview ?? summaryOf(entry);
  }
</script>

<section class="card" aria-label="Logs" data-testid="logs">
  <header>
    <h2>Logs</h2>
    {#if hasContents}<p><Square state="committed" />committed</p>
      <p><Square state="uncommitted" />{clusterPageWords.log.cells.uncommitted}</p>{:else}<p>
        number and colour: the term of the entry
      </p>{/if}
  </header>
  <div
    class={['table', { terms: !hasContents }]}
    style:--rows={logs.length}
    style:--columns={columns}
    bind:clientWidth={width}
  >
    <small></small>
    {#each indexes as index (index)}<small>{index}</small>{/each}
    {#each logs as log (log.id)}
      {@const node = cluster.view.nodes.find(({ id }) => id === log.id)}
      {@const own = entryPointers.filter((pointer) => pointer.node === log.id)}
      {@const compacted = Math.max(0, log.first - from)}
      <b class="mono">
        {#if node}<Glyph shape={nodeStateOf(node).shape} size={12} />{/if}{log.id}
      </b>
      {#if compacted > 0}
        <div class="entry" style:grid-column="span {compacted}">
          <Square state="compacted" value="snapshot 1–{integer(log.first - 1)}" />
        </div>
      {/if}
      {#each indexes.slice(compacted) as index (index)}
        {@const state = cellOf(log, null, end, index)}
        {@const term = termAt(log, index)}
        {#if term === null}
          <div class="entry"><Square {state} /></div>
        {:else}
          {@const entry = playground.simulation?.entry(index, term, log.id) ?? null}
          {@const text = hasContents ? textOf(log, index, entry) : String(term)}
          {@const pointer = own.find((one) => one.index === index)}
          <button
            type="button"
            class="entry"
            title={clusterPageWords.log.cell(log.id, index, term, state)}
            onclick={() => router.set({ entry: `${log.id}:${index}` })}
          >
            <Square
              state={hasContents ? state : 'committed'}
              quiet={hasContents && markOf(log, index, entry) !== null}
              term={hasContents ? `term ${term}` : null}
              colour={colourOfValue(text) ?? termStyle(term)}
              value={text}
              outline={pointer && colourOfTone(pointer.tone)}
            />
          </button>
        {/if}
      {/each}
      {#each own.filter(({ label }) => label) as pointer (pointer.index)}
        {@const column = pointer.index - from}
        {@const caret = (column + 1) / (columns + 1)}
        <p class="label">
          <span style:left="{((column + 0.5) / columns) * 100}%" style:translate="{-caret * 100}%">
            <Label {pointer} {caret} />
          </span>
        </p>
      {/each}
    {/each}
  </div>
</section>

<style>
  section {
    padding: var(--space-2) var(--space-3) var(--space-3);
  }

  header,
  header p,
  b {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }

  header {
    gap: var(--space-3);
  }

  h2 {
    margin-right: auto;
  }

  header p {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .table {
    --square: clamp(1.5rem, (36dvh - 7.5rem) / var(--rows), min(2.75rem, 7vw));
    --flow: column;

    display: grid;
    grid-template-columns: max-content repeat(var(--columns), minmax(0, 1fr));
    gap: 3px;
  }

  .terms {
    --square: clamp(1rem, (50dvh - 14rem) / var(--rows), 2rem);
  }

  small {
    justify-self: center;
    color: var(--ink-faint);
    font-size: 0.625rem;
    line-height: 1.1;
  }

  b {
    grid-column: 1;
    padding-right: var(--space-1);
    line-height: 1;
  }

  .entry {
    display: grid;
    height: var(--square);
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
  }

  .label {
    grid-column: 2 / -1;
  }

  .label span {
    position: relative;
    display: flex;
    width: fit-content;
    margin-top: 4px;
  }

  @media (width <= 47rem) {
    section {
      padding: 0.125rem var(--space-2) var(--space-1);
    }

    .table {
      row-gap: 2px;
    }

    /* Two lines fit into the lowest entry. */
    .entry :global(b) {
      line-height: 1.05;
    }

    h2 {
      font-size: var(--text-s);
    }
  }
</style>
