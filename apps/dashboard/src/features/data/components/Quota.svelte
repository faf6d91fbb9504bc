<script lang="ts">
  import { type QuotaStatus, sizeText } from '@quorate/contract';
  import { almostFullFrom } from '../../../history/cluster/store-use.js';
  import { useI18n } from '../../../state/context.js';

  const { usedBytes, limitBytes }: QuotaStatus = $props();

  const i18n = useI18n();
  const t = $derived(i18n.t.data);
  const share = $derived(limitBytes === null ? 0 : usedBytes / limitBytes);
</script>

<p class={share >= almostFullFrom ? 'warning' : 'note'} data-testid="quota" title={t.quotaHint}>
  {#if limitBytes === null}
    {t.stored(sizeText(usedBytes))}
  {:else}
    <span aria-hidden="true" style:--used="{Math.max(2, 100 * share)}%"></span>
    {t.quota(sizeText(usedBytes), sizeText(limitBytes), Math.floor(100 * share))}
    {#if share >= almostFullFrom}· {t.quotaHint}{/if}
  {/if}
</p>

<style>
  span {
    display: inline-block;
    width: 4rem;
    height: 0.5rem;
    margin-right: var(--space-1);
    border-radius: 2px;
    background: linear-gradient(to right, currentColor var(--used), var(--line) 0);
  }
</style>
