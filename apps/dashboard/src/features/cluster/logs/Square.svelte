<script lang="ts">
  import type { LogCell } from './log-cells.js';

  interface Props {
    state: LogCell;
    /** The small text, such as the term. */
    note?: number | string | null;
    value?: string;
    /** Raft's own entries are less prominent than those of clients. */
    quiet?: boolean;
    /** The entry had no effect. */
    isVoid?: boolean;
    colour?: string | undefined;
    outline?: string | undefined;
  }

  /** A log entry: filled once it is committed. */
  const {
    state,
    note = null,
    value = '',
    quiet = false,
    isVoid = false,
    colour = 'var(--gone)',
    outline,
  }: Props = $props();
</script>

<span
  class={[state, { void: isVoid }]}
  style:--colour={colour}
  style:outline={outline && `2.5px solid ${outline}`}
>
  <small>{note}</small><b class={{ quiet }}>{value}</b>
</span>

<style>
  span {
    display: flex;
    flex-direction: var(--flow, row);
    align-items: center;
    justify-content: center;
    gap: 0 3px;
    min-width: 1rem;
    min-height: 0.75rem;
    overflow: hidden;
    border: 1.5px dashed var(--colour);
    border-radius: 4px;
    line-height: 1.05;
    cursor: pointer;
  }

  .committed,
  .applied {
    border: 1px solid var(--colour);
    background: color-mix(in oklab, var(--colour) 24%, var(--surface));
  }

  .conflicting {
    border-color: var(--crit);
    color: var(--crit);
    text-decoration: line-through;
  }

  .void {
    background: none;
  }

  .void b {
    color: var(--ink-soft);
    text-decoration: line-through;
  }

  .missing,
  .unwritten {
    border: 0;
    cursor: default;
  }

  .missing {
    background: var(--inset);
  }

  .compacted {
    border: 0;
    background: var(--ink-soft);
    color: var(--surface);
  }

  small {
    font-size: 0.625rem;
    white-space: nowrap;
  }

  b {
    max-width: 100%;
    overflow: hidden;
    font-size: clamp(0.6875rem, var(--square, 0px) * 0.34, 0.875rem);
    font-weight: 600;
    line-height: 1.15;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .quiet {
    font-size: 0.6875rem;
    font-weight: 400;
  }

  :empty {
    display: none;
  }
</style>
