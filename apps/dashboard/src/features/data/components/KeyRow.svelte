<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { maxItems } from '../logic/branch.js';
  import type { Row } from '../logic/tree-rows.js';
  import type { KeyBrowser } from '../state/key-browser.svelte.js';
  import { useLiveStore } from '../state/live-store.svelte.js';
  import type { Previews } from '../state/previews.js';
  import TimeLeft from './TimeLeft.svelte';
  import { count } from '../../../text/phrases.js';
  import { integer } from '../../../text/notation.js';
  import { failureText } from '../../../text/failure.js';

  const { row, browser, previews }: { row: Row; browser: KeyBrowser | null; previews: Previews } =
    $props();

  const store = useLiveStore();
  const freshAt = $derived(row.kind === 'key' ? store.fresh.get(row.key) : undefined);

  $effect(() => browser?.keepPosition(row.under, row.position - 1));
  $effect(() => (row.kind === 'key' && !row.excerpt ? previews.keep(row) : undefined));

  const restTexts = {
    reading: 'Reading…',
    full: `The first ${integer(maxItems)} keys are shown. Search to find others.`,
    empty: 'No keys here any more.',
    failed: 'Try again',
  };
</script>

{#if row.kind === 'group'}
  <span class="label group">{row.label}</span>
  {#if row.keys !== undefined}
    <span class="facts">{count(row.keys, 'key')}</span>
  {/if}
{:else if row.kind === 'key'}
  {const preview = $derived(previews.textOf(row.key))}
  <span class="label" style:flex="0 1 auto">{row.label}</span>
  {#if row.excerpt}
    {const { before, match, after } = $derived(row.excerpt)}
    <bdi class="preview mono note" style:min-width="45%" dir="ltr">
      {before}<mark>{match}</mark>{after}
    </bdi>
  {:else if preview}
    <bdi class="preview mono note" dir="ltr">{preview}</bdi>
  {:else}
    <i class="preview eyebrow">{sizeText(row.bytes)}</i>
  {/if}
  {#if row.lease !== undefined}
    <span class="facts tag">Lease {row.lease}</span>
  {:else if row.expiresAt !== undefined}
    <span class="facts tag">Expires <TimeLeft until={row.expiresAt} /></span>
  {/if}
  {#key freshAt}
    {#if freshAt !== undefined}<span class="fresh"></span>{/if}
  {/key}
{:else}
  <span class="label rest">
    {#if row.problem}<span class="problem">{failureText(row.problem)}</span>{/if}
    {restTexts[row.state]}
  </span>
{/if}

<style>
  .preview {
    flex: 1 0 4rem;
    margin-left: var(--space-3);
    overflow: hidden;
    text-align: right;
    text-overflow: ellipsis;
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
