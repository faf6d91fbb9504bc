<script lang="ts">
  /** Shows `*term*` as a new word. */
  const { text }: { text: string } = $props();
</script>

{#each text.split('*') as part, position (position)}
  {#if position % 2 === 1}<strong>{part}</strong>{:else}{part}{/if}
{/each}
