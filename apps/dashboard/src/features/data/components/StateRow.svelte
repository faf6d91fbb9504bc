<script lang="ts">
  import { sizeText } from '@quorate/contract';
  import { integer } from '../../../i18n/notation.js';
  import { useI18n } from '../../../state/context.js';
  import { pageSize, type StateRow } from '../logic/state-rows.js';
  import type { StateBrowser } from '../state/state-browser.svelte.js';

  const { row, browser }: { row: StateRow; browser: StateBrowser } = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.data);

  $effect(() => {
    // An open branch may have no rows now, and get some with the next change.
    if (row.isOpen) browser.keep(row.place);
    if (row.branch) browser.keep(row.branch);
  });
</script>

{#if row.kind === 'state'}
  <span class="label group">{row.summary.name}</span>
  <span class="facts">{sizeText(row.summary.bytes)} · {t.index(row.summary.index)}</span>
{:else if row.kind === 'value'}
  {@const { key, kind, size, preview } = row.child}
  <span class="label">
    <bdi>{key}</bdi>:
    <bdi class="note">{kind === 'string' ? JSON.stringify(preview) : preview}</bdi>
  </span>
  {#if row.isOpen !== undefined}<span class="facts">{integer(size ?? 0)}</span>{/if}
{:else if row.kind === 'rest'}
  <span class="label rest">
    {#if row.problem}<span class="problem">{i18n.t.failure.explain(row.problem)}</span>{/if}
    {row.problem ? t.tryAgain : t.reading}
  </span>
{:else}
  <span class="label rest">
    <u>{t[row.kind]}</u>
    {#if row.all > 0}{t.page(row.start + 1, Math.min(row.start + pageSize, row.all), row.all)}{/if}
  </span>
{/if}
