<script lang="ts">
  /** Text that a browser may translate. Shows `*term*` as a new word. */
  const { text }: { text: string } = $props();
</script>

<!-- A translation replaces text nodes, so each text needs a new element. -->
{#key text}
  <span translate="yes">
    {#each text.split('*') as part, position (position)}
      {#if position % 2 === 1}<strong>{part}</strong>{:else}{part}{/if}
    {/each}
  </span>
{/key}
