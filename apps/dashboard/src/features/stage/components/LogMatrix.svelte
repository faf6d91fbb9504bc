<script lang="ts">
  import { cellOf } from '../logic/log-cells.js';
  import type { Scene } from '../logic/scene.js';
  import { termAt } from '../../../history/logs/node-log.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import Canvas from '../../../ui/Canvas.svelte';
  import type { Pen } from '../../../ui/pen.js';
  import { cell, columnsIn, head, paintMatrix, rowHeight } from './log-matrix-painter.js';
  import LogLegend from './LogLegend.svelte';
  import LogPlace from './LogPlace.svelte';

  const { scene }: { scene: Scene } = $props();

  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.stage.log);
  /** Empty places behind the end. */
  const ahead = 2;
  let width = $state(0);
  let focused = $state(false);
  /** The first visible index; null while the view follows the latest entry. */
  let held = $state<number | null>(null);
  let cursor = $state.raw({ row: 0, index: 0 });
  let matrixElement: HTMLElement;

  const columns = $derived(columnsIn(width));
  const end = $derived(scene.lastIndex);
  const tail = $derived(Math.max(1, end + ahead - columns + 1));
  const from = $derived(Math.min(held ?? tail, tail));
  const matrix = $derived({
    logs: scene.logs,
    leader: scene.leaderLog,
    progress: scene.progress,
    from,
    columns,
    end,
    cursor: focused ? cursor : null,
  });
  const words = $derived.by(() => {
    const log = scene.logs[cursor.row];
    if (!log || cursor.index < 1) return '';
    const state = cellOf(log, scene.leaderLog, end, cursor.index);
    return t.cell(log.id, cursor.index, termAt(log, cursor.index), state);
  });

  const draw = (pen: Pen): void => paintMatrix(pen, matrix);

  function show(index: number | null): void {
    held = index === null || index >= tail ? null : Math.max(1, index);
  }

  function move(rows: number, indexes: number): void {
    const row = Math.min(Math.max(0, cursor.row + rows), scene.logs.length - 1);
    const index = Math.min(Math.max(1, cursor.index + indexes), Math.max(1, end));
    cursor = { row, index };
    if (index < from) show(index);
    else if (index >= from + columns) show(index - columns + 1);
  }

  /** Marks an index as the arrow keys do, so that its entry can be found and opened. */
  function select(index: number): void {
    move(0, index - cursor.index);
    matrixElement.focus({ preventScroll: true });
  }

  function open(row: number, index: number): void {
    const log = scene.logs[row];
    if (log && index >= 1 && index <= log.last) router.set({ entry: `${log.id}:${index}` });
  }

  function onkeydown(event: KeyboardEvent): void {
    const steps: Record<string, () => void> = {
      ArrowLeft: () => move(0, -1),
      ArrowRight: () => move(0, 1),
      ArrowUp: () => move(-1, 0),
      ArrowDown: () => move(1, 0),
      PageUp: () => move(0, -columns),
      PageDown: () => move(0, columns),
      Home: () => move(0, -Infinity),
      End: () => move(0, Infinity),
      Enter: () => open(cursor.row, cursor.index),
    };
    const step = event.altKey || event.ctrlKey || event.metaKey ? undefined : steps[event.key];
    if (!step) return;
    event.preventDefault();
    step();
  }

  function onfocus(): void {
    focused = true;
    if (cursor.index < from || cursor.index >= from + columns) {
      cursor = { row: cursor.row, index: Math.max(1, Math.min(end, from + columns - 1)) };
    }
  }

  function onclick({ offsetX, offsetY }: MouseEvent): void {
    const row = Math.floor((offsetY - head.height) / rowHeight);
    const index = from + Math.floor((offsetX - head.width) / (cell.width + cell.gap));
    if (offsetX < head.width || row < 0 || row >= scene.logs.length) return;
    cursor = { row, index };
    open(row, index);
  }

  function onwheel(event: WheelEvent): void {
    const by = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : 0;
    if (by === 0) return;
    event.preventDefault();
    show(from + Math.sign(by) * Math.max(1, Math.round(Math.abs(by) / cell.width)));
  }
</script>

<section class="card" aria-labelledby="logs-title">
  <header>
    <h2 id="logs-title">{t.title}</h2>
    <LogPlace {from} {tail} following={held === null} {show} {select} />
  </header>
  {#if scene.logs.length === 0 || end === 0}
    <p class="eyebrow">{t.empty}</p>
  {/if}
  <div class="scroller">
    <!-- A single stop in the Tab order. The arrow keys move from entry to entry. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
    <div
      class="matrix"
      role="application"
      tabindex="0"
      aria-label={t.region}
      aria-describedby="log-cell"
      style:height="{head.height + scene.logs.length * rowHeight}px"
      bind:this={matrixElement}
      bind:clientWidth={width}
      {onkeydown}
      {onfocus}
      onblur={() => (focused = false)}
      {onclick}
      {onwheel}
    >
      <Canvas {draw} />
    </div>
  </div>
  <p id="log-cell" class="hidden-text" aria-live="polite">{focused ? words : ''}</p>
  <details>
    <summary>{t.signs}</summary>
    <LogLegend />
  </details>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-1);
    align-content: start;
    padding: var(--space-3) var(--space-4);
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }

  /* Limits the height, so that the ring stays visible with many nodes. */
  .scroller {
    max-height: max(11rem, 30dvh);
    overflow-y: auto;
  }

  .matrix {
    min-width: 0;
    cursor: pointer;
  }

  summary {
    width: max-content;
    color: var(--ink-soft);
    font-size: var(--text-s);
    cursor: pointer;
  }

  details[open] summary {
    margin-bottom: var(--space-1);
  }
</style>
