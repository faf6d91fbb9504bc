<script lang="ts">
  import { useActions, usePlayhead } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import { notNeeded, recoverId } from './recovery-actions.js';

  /** While the quorum is lost: Recover, or the manual if the page cannot recover this cluster. */
  const actions = useActions();
  const playhead = usePlayhead();
  const recover = $derived(playhead.isLive ? actions.find(recoverId) : null);
  // The build includes this page, because a cluster's network may have no access to the internet.
  const manual = new URL('../../../../../docs/operations/repair.md', import.meta.url).href;
</script>

{#if recover?.unavailable === null}
  <ActionButton action={recover} />
{:else if recover}
  {#if recover.unavailable !== notNeeded}
    <span>Recover is not available. {recover.unavailable}</span>
  {/if}
  <a href={manual} target="_blank" rel="noreferrer" title={recover.unavailable}>How to repair</a>
{/if}

<style>
  span {
    color: var(--ink-soft);
  }
</style>
