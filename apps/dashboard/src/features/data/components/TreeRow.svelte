<script lang="ts" module>
  /** Height of the row, px. */
  export const rowHeight = 28;
</script>

<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { useI18n } from '../../../state/context.js';
  import { maxItems } from '../logic/branch.js';
  import type { Row } from '../logic/tree-rows.js';
  import type { KeyBrowser } from '../state/key-browser.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import KeyCount from './KeyCount.svelte';
  import TimeLeft from './TimeLeft.svelte';

  interface Props {
    readonly id: string;
    readonly row: Row;
    /** Whether this row has the keyboard focus. */
    readonly isActive: boolean;
    readonly isSelected: boolean;
    readonly browser: KeyBrowser | null;
    readonly onclick: () => void;
  }
  const { id, row, isActive, isSelected, browser, onclick }: Props = $props();

  const i18n = useI18n();
  const store = useLiveStore();
  const words = $derived(i18n.t.data);
  const freshAt = $derived(row.kind === 'key' ? store.fresh.get(row.key) : undefined);

  $effect(() => browser?.keepPosition(row.under, row.position - 1));

  const restWords = $derived({
    reading: words.reading,
    full: words.full(maxItems),
    empty: words.noKeysHere,
    failed: words.tryAgain,
  });
</script>

<!-- The tree has the focus and handles the keys. -->
<!-- svelte-ignore a11y_click_events_have_key_events -->
<div
  {id}
  class={['row', row.kind, { active: isActive, selected: isSelected }]}
  role="treeitem"
  tabindex="-1"
  aria-level={row.level}
  aria-setsize={row.size}
  aria-posinset={row.position}
  aria-expanded={row.kind === 'group' ? row.isOpen : undefined}
  aria-selected={isSelected}
  style:height="{rowHeight}px"
  style:padding-left="{(row.level - 1) * 16 + 4}px"
  {onclick}
>
  {#if row.kind === 'group'}
    <span
      class={['twist', { open: row.isOpen }]}
      aria-hidden="true"
      onclick={(event) => {
        event.stopPropagation();
        browser?.toggle(row.prefix);
      }}
    >
      <svg width="10" height="10" viewBox="0 0 10 10"><path d="M3 1.5 7 5 3 8.5" /></svg>
    </span>
    <span class="label">{row.label}</span>
    <span class="facts">
      {#key row.prefix}<KeyCount prefix={row.prefix} />{/key}
    </span>
  {:else if row.kind === 'key'}
    <span class="twist"></span>
    <span class="label">{row.label}</span>
    {#if row.lease !== undefined}
      <span class="facts tag">{words.lease(row.lease)}</span>
    {:else if row.expiresAt !== undefined}
      <span class="facts tag">{words.expires} <TimeLeft until={row.expiresAt} /></span>
    {/if}
    <span class="facts">
      <span class="hidden-text">{words.bytes(row.bytes)}, {words.index(row.index)}</span>
      <span aria-hidden="true">{sizeText(row.bytes)}</span>
    </span>
    {#key freshAt}
      {#if freshAt !== undefined}<span class="fresh"></span>{/if}
    {/key}
  {:else}
    <span class="twist"></span>
    <span class={['label', row.state]}>
      {#if row.problem}<span class="problem">{i18n.t.failure.explain(row.problem)}</span>{/if}
      {restWords[row.state]}
    </span>
  {/if}
</div>

<style>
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

  .label {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    font-family: var(--mono);
    text-overflow: ellipsis;
  }

  .group .label {
    font-weight: 600;
  }

  .rest .label {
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

  .tag {
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }

  .fresh {
    position: absolute;
    inset: 0;
    background: var(--leader);
    opacity: 0;
    pointer-events: none;
    animation: fade 0.9s ease-out;
  }

  @keyframes fade {
    from {
      opacity: 0.28;
    }
    to {
      opacity: 0;
    }
  }
</style>
