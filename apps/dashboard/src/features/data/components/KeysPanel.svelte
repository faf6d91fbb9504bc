<script lang="ts">
  import type { Row } from '../logic/tree-rows.js';
  import type { DataDesk } from '../state/data-desk.svelte.js';
  import { useI18n } from '../../../state/context.js';
  import KeyTree from './KeyTree.svelte';
  import ReadProblem from './ReadProblem.svelte';

  interface Props {
    readonly data: DataDesk;
    readonly node: string | null;
    /** What is searched for; empty for the whole tree. */
    readonly text: string;
    /** Id of the row that is shown beside. */
    readonly selected: string;
    readonly choose: (row: Row) => void;
    readonly newKey: () => void;
  }
  const { data, node, text, selected, choose, newKey }: Props = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const { browser, search } = $derived(data);
  const isSearch = $derived(text !== '');
  const rows = $derived(isSearch ? search.rows : browser.rows);
  /** Shown instead of an empty tree. */
  const first = $derived(isSearch ? null : rows.at(0));
  const root = $derived(first?.kind === 'rest' ? first.state : null);
  const problem = $derived(isSearch ? search.problem : browser.problem);

  const status = $derived.by(() => {
    if (!isSearch) return browser.isOutdated ? t.outdated : null;
    if (search.state === 'searching') return t.searching(search.reached);
    if (rows.length === 0 && search.state === 'done') return t.nothingFound(text);
    return search.state === 'paused' ? t.searchPaused(rows.length) : t.found(rows.length);
  });
</script>

{#if status !== null}
  <div class="status">
    <p role="status">{status}</p>
    {#if isSearch && search.state === 'searching'}
      <button type="button" class="button" onclick={() => search.stop()}>{t.stop}</button>
    {:else if isSearch && search.state === 'paused'}
      <button type="button" class="button" onclick={() => search.more()}>{t.goOn}</button>
    {:else if !isSearch}
      <button type="button" class="button" onclick={() => data.refresh()}>{t.refresh}</button>
    {/if}
  </div>
{/if}
{#if problem !== null}
  <div class="empty">
    <ReadProblem {data} {problem} again={() => (isSearch ? search.more() : browser.more(''))} />
  </div>
{/if}
{#if node === null}
  <p class="empty">{t.nobody}</p>
{:else if root === 'empty'}
  <div class="empty">
    <p>{t.noKeys}</p>
    <button type="button" class="button primary" onclick={newKey}>{t.firstKey}</button>
  </div>
{:else if root === 'reading'}
  <p class="empty">{t.reading}</p>
{:else if root === null && rows.length > 0}
  <KeyTree
    name={t.tree(node)}
    {rows}
    {selected}
    fresh={data.fresh}
    {choose}
    toggle={(prefix: string) => browser.toggle(prefix)}
    more={(prefix: string) => browser.more(prefix)}
  />
{/if}

<style>
  .status {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 2.5rem;
    padding: var(--space-1) var(--space-3);
    border-bottom: 1px solid var(--line);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  .status p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .empty {
    display: grid;
    justify-items: start;
    gap: var(--space-3);
    padding: var(--space-4);
    color: var(--ink-soft);
  }
</style>
