<script lang="ts">
  import { untrack } from 'svelte';
  import { useI18n } from '../../../state/context.js';
  import VirtualRows from '../../../ui/VirtualRows.svelte';
  import { groupId, type Row, type TreeRows } from '../logic/tree-rows.js';
  import type { KeyBrowser } from '../state/key-browser.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import TreeRow, { rowHeight } from './TreeRow.svelte';

  interface Props {
    readonly rows: TreeRows;
    /** null for the results of a search. */
    readonly browser: KeyBrowser | null;
    /** Id of the row that is shown beside the tree. */
    readonly selected: string;
    readonly choose: (row: Row) => void;
  }
  const { rows, browser, selected, choose }: Props = $props();

  const i18n = useI18n();
  const store = useLiveStore();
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
        if (row.kind !== 'group') return;
        if (row.isOpen) move(active + 1);
        else browser?.toggle(row.prefix);
      },
      ArrowLeft: () => {
        if (row.kind === 'group' && row.isOpen) browser?.toggle(row.prefix);
        else if (row.level > 1) move(rows.indexOf(groupId(row.under)));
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
  aria-label={i18n.t.data.tree(store.source?.address.id ?? '')}
  aria-activedescendant={rows.length > 0 ? `${id}-${active}` : undefined}
  tabindex={0}
  count={rows.length}
  {rowHeight}
  {onkeydown}
>
  {#snippet row(at: number)}
    {@const shown = rows.at(at)}
    {#if shown}
      <TreeRow
        id="{id}-{at}"
        row={shown}
        isActive={at === active}
        isSelected={shown.id === selected}
        {browser}
        onclick={() => act(shown)}
      />
    {/if}
  {/snippet}
</VirtualRows>

<style>
  :global(.tree) {
    height: 100%;
    overflow: auto;
    outline-offset: -2px;
  }
</style>
