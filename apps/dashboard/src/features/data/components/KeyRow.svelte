<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { useI18n } from '../../../state/context.js';
  import { maxItems } from '../logic/branch.js';
  import type { Row } from '../logic/tree-rows.js';
  import type { KeyBrowser } from '../state/key-browser.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import TimeLeft from './TimeLeft.svelte';

  const { row, browser }: { row: Row; browser: KeyBrowser | null } = $props();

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

{#if row.kind === 'group'}
  <span class="label group">{row.label}</span>
  {#if row.keys !== undefined && row.usedBytes !== undefined}
    <span class="facts">{words.keyCount(row.keys)} · {sizeText(row.usedBytes)}</span>
  {/if}
{:else if row.kind === 'key'}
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
  <span class="label rest">
    {#if row.problem}<span class="problem">{i18n.t.failure.explain(row.problem)}</span>{/if}
    {restWords[row.state]}
  </span>
{/if}

<style>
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
