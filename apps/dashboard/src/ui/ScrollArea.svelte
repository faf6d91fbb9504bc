<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Scrolls content that is wider than the page, so that the page itself does not scroll. */
  const { name, children }: { name: string; children: Snippet } = $props();
</script>

<!-- Only an element that takes the focus can be scrolled by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div role="group" aria-label={name} tabindex="0">{@render children()}</div>

<style>
  div {
    /* Also clips texts for screen readers, which are positioned absolutely. */
    position: relative;
    overflow-x: auto;
    border-radius: inherit;
  }
</style>
