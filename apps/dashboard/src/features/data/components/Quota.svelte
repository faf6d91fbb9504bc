<script lang="ts">
  import {
    almostFullFrom,
    quotaAdvice,
    type QuotaStatus,
    shortMemberAdvice,
    sizeText,
    usedShare,
  } from '@quorate/contract';
  import UseBar from './UseBar.svelte';

  const {
    usedBytes,
    limitBytes,
    cause,
    shortMembers = [],
    onclick,
  }: QuotaStatus & { onclick: () => void } = $props();

  const share = $derived(usedShare({ usedBytes, limitBytes }));
</script>

<button
  type="button"
  class="button"
  data-testid="quota"
  aria-haspopup="dialog"
  title="Show storage usage"
  {onclick}
>
  {#if limitBytes === null}
    {sizeText(usedBytes)} stored
  {:else}
    <UseBar {share} />
    Quota: {sizeText(usedBytes)} of {sizeText(limitBytes)} ({Math.floor(100 * share)} %)
  {/if}
</button>
{#if share >= almostFullFrom}<p class="warning">A full store rejects writes that add data.</p>{/if}
{#if cause?.kind === 'heap'}<p class="warning">{quotaAdvice(cause)}</p>{/if}
{#each shortMembers as id (id)}<p class="warning">{shortMemberAdvice(id)}</p>{/each}

<style>
  /* On its own line, so that a changing number does not move the page. */
  @media (max-width: 30rem) {
    button {
      width: 100%;
    }
  }
</style>
