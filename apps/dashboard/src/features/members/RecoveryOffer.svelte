<script lang="ts">
  import { useActions, useOverlay, usePlayhead } from '../../state/context.js';
  import ActionButton from '../../ui/ActionButton.svelte';
  import { recoverId } from './recovery-actions.js';

  /**
   * While the quorum is lost: Recover, or the steps of a repair if the page cannot recover this
   * cluster.
   */
  const actions = useActions();
  const overlay = useOverlay();
  const playhead = usePlayhead();
  const recover = $derived(playhead.isLive ? actions.find(recoverId) : null);
</script>

{#if recover?.unavailable === null}
  <ActionButton action={recover} />
{:else if recover}
  <button type="button" class="button" onclick={() => overlay.show('repair')}>How to repair</button>
{/if}
