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

  const { usedBytes, limitBytes, cause, shortMembers = [] }: QuotaStatus = $props();

  const share = $derived(usedShare({ usedBytes, limitBytes }));
</script>

<p
  class={share >= almostFullFrom ? 'warning' : 'note'}
  data-testid="quota"
  title="A full store refuses writes that add data."
>
  {#if limitBytes === null}
    {sizeText(usedBytes)} stored
  {:else}
    <UseBar {share} />
    Quota: {sizeText(usedBytes)} of {sizeText(limitBytes)} ({Math.floor(100 * share)} %)
    {#if cause}· Set by {cause.members.join(', ')}{/if}
    {#if share >= almostFullFrom}· A full store refuses writes that add data.{/if}
  {/if}
</p>
{#if cause?.kind === 'heap'}<p class="warning">{quotaAdvice(cause)}</p>{/if}
{#each shortMembers as id (id)}<p class="warning">{shortMemberAdvice(id)}</p>{/each}

<style>
  /* The text needs one or two lines as its number changes, and must not move the page. */
  @media (max-width: 30rem) {
    p {
      min-height: 2lh;
    }
  }
</style>
