<script lang="ts">
  import { untrack } from 'svelte';
  import { useEmbedding } from '../../../embedding.js';
  import { nodeStateOf } from '../../../history/cluster/node-state.js';
  import { type NodeLog, termAt } from '../../../history/logs/node-log.js';
  import { integer } from '../../../i18n/notation.js';
  import { useCluster, useI18n, useRouter } from '../../../state/context.js';
  import Glyph from '../../../ui/Glyph.svelte';
  import { clamp } from '../ring/layout.js';
  import { EntryContents } from './entry-contents.svelte.js';
  import { cellOf } from './log-cells.js';
  import LogHeader from './LogHeader.svelte';
  import LogRow from './LogRow.svelte';
  import { progressAt } from './progress-at.js';

  const { logs }: { logs: readonly NodeLog[] } = $props();

  const cluster = useCluster();
  const embedding = useEmbedding();
  const router = useRouter();
  const i18n = useI18n();
  const contents = new EntryContents();

  /** Widths in px: of the nodes' names, and of a square. */
  const widths = { name: 40, small: 32, medium: 52, large: 72 };
  /** Logs up to this length show their values. Those of an application always do, to name its actions. */
  const shortLog = 40;
  /** Contents are read once the visible entries have stayed this long, so a busy cluster gets no requests, ms. */
  const readAfterMs = 300;

  let width = $state(0);
  /** The first visible index; null while the latest entry is followed. */
  let scrolledTo = $state<number | null>(null);
  let cursor = $state.raw<{ row: number; index: number } | null>(null);

  const words = $derived(i18n.t.clusterPage.log);
  const { nodes, leadership, at } = $derived(cluster.view);
  const leader = $derived(logs.find(({ id }) => id === leadership.leader) ?? null);
  const progress = $derived(leader ? progressAt(cluster.history.of(leader.id), at) : []);
  const end = $derived(Math.max(0, ...logs.map(({ last }) => last)));
  const showsValues = $derived(end <= shortLog || contents.hasActions);
  const isLarge = $derived(showsValues && logs.length <= 5);
  const fitting = (square: number) => Math.floor((width - widths.name) / square);
  const columns = $derived(
    Math.max(
      5,
      contents.hasActions
        ? fitting(widths.large)
        : showsValues
          ? clamp(end, fitting(widths.large), Math.max(8, fitting(widths.medium)))
          : fitting(widths.small),
    ),
  );
  const tail = $derived(Math.max(1, end - columns + 1));
  const from = $derived(Math.min(scrolledTo ?? tail, tail));
  const indexes = $derived(Array.from({ length: columns }, (_, column) => from + column));
  const announcement = $derived.by(() => {
    const log = cursor && logs[cursor.row];
    if (!cursor || !log) return '';
    const { index } = cursor;
    const term = termAt(log, index);
    const cell = words.cell(log.id, index, term, cellOf(log, leader, end, index));
    const text = term === null ? null : contentOf(index, term, log.id)?.text;
    return text ? `${cell}. ${text}` : cell;
  });

  const contentOf = (index: number, term: number, node: string) =>
    cluster.recording ? null : (embedding.simulation ?? contents).entry(index, term, node);

  /** The first visible entry without content that a running node can be asked for. */
  const { unreadNode, unreadIndex } = $derived.by(() => {
    for (const log of embedding.simulation ? [] : logs.filter(({ id }) => cluster.isLive(id))) {
      const index = indexes.find((one) => {
        const term = termAt(log, one);
        return term !== null && !contents.entry(one, term);
      });
      if (index !== undefined) return { unreadNode: log.id, unreadIndex: index };
    }
    return { unreadNode: null, unreadIndex: 0 };
  });

  $effect(() => {
    const [id, index] = [unreadNode, unreadIndex];
    const node = id !== null && untrack(() => cluster.addressOf(id));
    if (!node) return;
    const timer = setTimeout(
      () => void contents.read(node, index, columns),
      untrack(() => end) <= shortLog ? 0 : readAfterMs,
    );
    return () => clearTimeout(timer);
  });

  function scrollTo(index: number): void {
    scrolledTo = index >= tail ? null : Math.max(1, index);
  }

  function open(log: NodeLog | undefined, index: number): void {
    if (log && index <= log.last) router.set({ entry: `${log.id}:${index}` });
  }

  function moveTo(row: number, index: number): void {
    cursor = { row: clamp(row, 0, logs.length - 1), index: clamp(index, 1, end) };
    scrollTo(clamp(from, cursor.index - columns + 1, cursor.index));
  }

  function onkeydown(event: KeyboardEvent): void {
    const { row, index } = cursor ?? { row: 0, index: Math.min(end, from + columns - 1) };
    const steps: Record<string, () => void> = {
      ArrowLeft: () => moveTo(row, index - 1),
      ArrowRight: () => moveTo(row, index + 1),
      ArrowUp: () => moveTo(row - 1, index),
      ArrowDown: () => moveTo(row + 1, index),
      PageUp: () => moveTo(row, index - columns),
      PageDown: () => moveTo(row, index + columns),
      Home: () => moveTo(row, 1),
      End: () => moveTo(row, end),
      Enter: () => open(logs[row], index),
    };
    const step = event.altKey || event.ctrlKey || event.metaKey ? undefined : steps[event.key];
    if (!step) return;
    event.preventDefault();
    step();
  }

  function onwheel(event: WheelEvent): void {
    if (Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
    event.preventDefault();
    scrollTo(from + Math.sign(event.deltaX) * Math.ceil(Math.abs(event.deltaX) / widths.small));
  }
</script>

<section class="card" aria-label={words.title} data-testid="logs">
  <LogHeader {from} {tail} {scrollTo} />
  <!-- A single stop in the Tab order. The arrow keys move from entry to entry. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
  <div
    role="application"
    tabindex="0"
    aria-label={words.region}
    class={{ large: isLarge }}
    style:--rows={logs.length}
    style:--columns={columns}
    bind:clientWidth={width}
    {onkeydown}
    {onwheel}
    onblur={() => (cursor = null)}
  >
    <small></small>
    {#each indexes as index, column (column)}
      <small>{end < 1_000 || index % 5 === 0 ? integer(index) : ''}</small>
    {/each}
    {#each logs as log, row (log.id)}
      {@const node = nodes.find(({ id }) => id === log.id)}
      <b class="mono">
        {#if node}<Glyph shape={nodeStateOf(node).shape} size={12} />{/if}{log.id}
      </b>
      <LogRow
        {log}
        {leader}
        {indexes}
        {end}
        {showsValues}
        hasWords={isLarge && columns <= fitting(widths.medium)}
        {contentOf}
        progress={progress.find(({ id }) => id === log.id)}
        cursor={cursor?.row === row ? cursor.index : null}
        open={(index: number) => open(log, index)}
      />
    {/each}
  </div>
  <p class="hidden-text" aria-live="polite">{announcement}</p>
</section>

<style>
  section {
    position: relative;
    padding: var(--space-1) var(--space-3) var(--space-3);
  }

  div {
    --square: clamp(1.125rem, (36dvh - 9rem) / var(--rows), 1.75rem);

    display: grid;
    grid-template-columns: fit-content(7rem) repeat(var(--columns), minmax(0, 1fr));
    gap: 3px;
  }

  .large {
    --square: clamp(1.625rem, (36dvh - 7.5rem) / var(--rows), min(2.75rem, 7vw));
    --flow: column;
  }

  small {
    justify-self: center;
    color: var(--ink-faint);
    font-size: 0.625rem;
    line-height: 1.1;
    white-space: nowrap;
  }

  b {
    display: flex;
    grid-column: 1;
    align-items: center;
    gap: var(--space-1);
    padding-right: var(--space-1);
    overflow: hidden;
    white-space: nowrap;
  }
</style>
