<script lang="ts">
  import VirtualRows from '../../../ui/VirtualRows.svelte';
  import { groupId, type Row, type TreeRows } from '../logic/tree-rows.js';
  import { useI18n } from '../../../state/context.js';
  import TreeRow, { rowHeight } from './TreeRow.svelte';

  interface Props {
    readonly name: string;
    readonly rows: TreeRows;
    /** Id of the row that is shown beside the tree. */
    readonly selected: string | null;
    readonly fresh: ReadonlyMap<string, number>;
    readonly choose: (row: Row) => void;
    /** Opens or closes a group. */
    readonly toggle: (prefix: string) => void;
    /** Loads the next page of a branch. */
    readonly more: (prefix: string) => void;
  }
  const { name, rows, selected, fresh, choose, toggle, more }: Props = $props();

  const i18n = useI18n();
  const { t } = $derived(i18n);
  const id = $props.id();
  let list: { readonly reveal: (at: number) => void };
  /** Id of the focused row. An index would change when rows are added above it. */
  let activeId = $state<string | null>(null);
  const active = $derived(Math.max(0, rows.indexOf(activeId ?? selected ?? '')));

  function move(to: number): void {
    const at = Math.min(Math.max(0, to), rows.length - 1);
    activeId = rows.at(at)?.id ?? null;
    list.reveal(at);
  }

  function act(row: Row): void {
    activeId = row.id;
    if (row.kind === 'rest') more(row.under);
    else choose(row);
  }

  function onkeydown(event: KeyboardEvent): void {
    const row = rows.at(active);
    if (row === null || event.ctrlKey || event.metaKey || event.altKey) return;
    const acts: Readonly<Record<string, () => void>> = {
      ArrowDown: () => move(active + 1),
      ArrowUp: () => move(active - 1),
      PageDown: () => move(active + 15),
      PageUp: () => move(active - 15),
      Home: () => move(0),
      End: () => move(rows.length - 1),
      ArrowRight: () => {
        if (row.kind !== 'group') return;
        if (row.isOpen) move(active + 1);
        else toggle(row.prefix);
      },
      ArrowLeft: () => {
        if (row.kind === 'group' && row.isOpen) toggle(row.prefix);
        else if (row.level > 1) move(rows.indexOf(groupId(row.under)));
      },
      Enter: () => act(row),
      ' ': () => act(row),
    };
    const perform = acts[event.key];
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
    {@const shown = rows.at(at)}
    {#if shown}
      <TreeRow
        id="{id}-{at}"
        row={shown}
        isActive={at === active}
        isSelected={shown.id === selected}
        freshAt={shown.kind === 'key' ? fresh.get(shown.key) : undefined}
        {t}
        onclick={() => act(shown)}
        {toggle}
        {more}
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
