<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { integer } from '../../../text/notation.js';
  import { pageSize, type StateRow } from '../logic/state-rows.js';
  import type { StateBrowser } from '../state/state-browser.svelte.js';
  import { failureText } from '../../../text/failure.js';

  const { row, browser }: { row: StateRow; browser: StateBrowser } = $props();

  $effect(() => {
    // An open branch may have no rows now, and get some with the next change.
    if (row.isOpen) browser.keep(row.place);
    if (row.branch) browser.keep(row.branch);
  });
</script>

{#if row.kind === 'state'}
  <span class="label group">{row.summary.name}</span>
  <span class="facts">{sizeText(row.summary.bytes)} · index {integer(row.summary.index)}</span>
{:else if row.kind === 'value'}
  {const { key, kind, size, preview } = $derived(row.child)}
  <span class="label">
    <bdi>{key}</bdi>:
    <bdi class="note">{kind === 'string' ? JSON.stringify(preview) : preview}</bdi>
  </span>
  {#if row.isOpen !== undefined}<span class="facts">{integer(size ?? 0)}</span>{/if}
{:else if row.kind === 'rest'}
  <span class="label rest">
    {#if row.problem}<span class="problem">{failureText(row.problem)}</span>{/if}
    {row.problem ? 'Try again' : 'Reading…'}
  </span>
{:else}
  {const end = $derived(Math.min(row.start + pageSize, row.all))}
  <span class="label rest">
    <u>{row.kind === 'next' ? 'Next' : 'Previous'}</u>
    {#if row.all > 0}{integer(row.start + 1)}–{integer(end)} of {integer(row.all)}{/if}
  </span>
{/if}
