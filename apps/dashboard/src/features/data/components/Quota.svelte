<script lang="ts">
  import { type QuotaStatus, sizeText } from '@quorate/contract';
  import { almostFullFrom } from '../../../history/cluster/store-use.js';

  const { usedBytes, limitBytes }: QuotaStatus = $props();

  const share = $derived(limitBytes === null ? 0 : usedBytes / limitBytes);
</script>

<p
  class={share >= almostFullFrom ? 'warning' : 'note'}
  data-testid="quota"
  title="A full store refuses writes that add data."
>
  {#if limitBytes === null}
    {sizeText(usedBytes)} stored
  {:else}
    <span aria-hidden="true" style:--used="{Math.max(2, 100 * share)}%"></span>
    Quota: {sizeText(usedBytes)} of {sizeText(limitBytes)} ({Math.floor(100 * share)} %)
    {#if share >= almostFullFrom}· A full store refuses writes that add data.{/if}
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
