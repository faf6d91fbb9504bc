<script lang="ts" generics="Row extends TreePosition">
  import { type Snippet, untrack } from 'svelte';
  import VirtualRows from '../../../ui/VirtualRows.svelte';
  import type { TreePosition } from '../logic/tree-rows.js';

  interface Props {
    readonly name: string;
    readonly rows: {
      readonly length: number;
      at(row: number): Row | null;
      indexOf(id: string): number;
    };
    /** Id of the row that is shown beside the tree. */
    readonly selected: string;
    /** undefined for a row that cannot be opened. */
    readonly isOpen: (row: Row) => boolean | undefined;
    readonly parentOf: (row: Row) => string;
    readonly toggle: (row: Row) => void;
    readonly choose: (row: Row) => void;
    /** Rendered only for the visible rows. */
    readonly content: Snippet<[Row]>;
  }
  const { name, rows, selected, isOpen, parentOf, toggle, choose, content }: Props = $props();

  const rowHeight = 28;
  const id = $props.id();
  let list: { readonly reveal: (at: number) => void };
  /** Id of the focused row. An index would change when rows are added above it. */
  let activeId = $derived(selected);
  const active = $derived(Math.max(0, rows.indexOf(activeId)));

  // Scrolls to the selected row once, as soon as it is loaded.
  const rowsBelow = 2;
  const loadedId = $derived(rows.indexOf(selected) < 0 ? null : selected);
  $effect(() => {
    if (loadedId === null) return;
    untrack(() => {
      list.reveal(active + rowsBelow);
      list.reveal(active);
    });
  });

  function move(to: number): void {
    const at = Math.min(Math.max(0, to), rows.length - 1);
    activeId = rows.at(at)?.id ?? selected;
    list.reveal(at);
  }

  /** Moves the focus to the row with an id. */
  export function focus(rowId: string): void {
    move(rows.indexOf(rowId));
  }

  function act(row: Row): void {
    activeId = row.id;
    choose(row);
  }

  function onkeydown(event: KeyboardEvent): void {
    const row = rows.at(active);
    if (row === null || event.ctrlKey || event.metaKey || event.altKey) return;
    const handlers: Readonly<Record<string, () => void>> = {
      ArrowDown: () => move(active + 1),
      ArrowUp: () => move(active - 1),
      PageDown: () => move(active + 15),
      PageUp: () => move(active - 15),
      Home: () => move(0),
      End: () => move(rows.length - 1),
      ArrowRight: () => {
        if (isOpen(row) === true) move(active + 1);
        else if (isOpen(row) === false) toggle(row);
      },
      ArrowLeft: () => {
        if (isOpen(row) === true) toggle(row);
        else if (row.level > 1) focus(parentOf(row));
      },
      Enter: () => act(row),
      ' ': () => act(row),
    };
    const perform = handlers[event.key];
    if (perform === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    perform();
  }
</script>

<VirtualRows
  bind:this={list}
  class="tree"
  role="tree"
  aria-label={name}
  aria-activedescendant={rows.length > 0 ? `${id}-${active}` : undefined}
  tabindex={0}
  count={rows.length}
  {rowHeight}
  {onkeydown}
>
  {#snippet row(at: number)}
    {const shown = $derived(rows.at(at))}
    {#if shown}
      <!-- The tree has the focus and handles the keys. -->
      <!-- svelte-ignore a11y_click_events_have_key_events -->
      <div
        id="{id}-{at}"
        class={['row', { active: at === active, selected: shown.id === selected }]}
        role="treeitem"
        tabindex="-1"
        aria-level={shown.level}
        aria-setsize={shown.size}
        aria-posinset={shown.position}
        aria-expanded={isOpen(shown)}
        aria-selected={shown.id === selected}
        style:height="{rowHeight}px"
        style:padding-left="{(shown.level - 1) * 16 + 4}px"
        onclick={() => act(shown)}
      >
        {#if isOpen(shown) === undefined}
          <span class="twist"></span>
        {:else}
          <span
            class={['twist', { open: isOpen(shown) }]}
            aria-hidden="true"
            onclick={(event) => {
              event.stopPropagation();
              toggle(shown);
            }}
          >
            <svg width="10" height="10" viewBox="0 0 10 10"><path d="M3 1.5 7 5 3 8.5" /></svg>
          </span>
        {/if}
        {@render content(shown)}
      </div>
    {/if}
  {/snippet}
</VirtualRows>

<style>
  :global(.tree) {
    height: 100%;
    overflow: auto;
    outline-offset: -2px;
  }

  .row {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding-right: var(--space-3);
    font-size: var(--text-m);
    white-space: nowrap;
    cursor: pointer;
  }

  .row:hover {
    background: var(--inset);
  }

  .selected {
    background: var(--inset);
    box-shadow: inset 3px 0 0 var(--ink);
  }

  :global(.tree:focus-visible) .active {
    outline: 2px solid var(--ink);
    outline-offset: -2px;
  }

  .twist {
    flex: none;
    display: grid;
    place-items: center;
    width: 24px;
    height: 24px;
    color: var(--ink-faint);
  }

  .twist.open svg {
    transform: rotate(90deg);
  }

  path {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  /* For the content of a row. */
  .row :global {
    .label {
      flex: 1;
      min-width: 0;
      overflow: hidden;
      font-family: var(--mono);
      text-overflow: ellipsis;
    }

    .group {
      font-weight: 600;
    }

    .rest {
      color: var(--ink-faint);
      font-family: var(--sans);
    }

    .facts {
      flex: none;
      min-width: 2.75rem;
      text-align: right;
      color: var(--ink-faint);
      font-size: var(--text-s);
    }
  }
</style>
