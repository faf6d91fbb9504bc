<script lang="ts">
  import { usePlayground } from './context.js';
  import type { Problem } from './playground.svelte.js';

  const { problem }: { problem: Problem } = $props();

  const playground = usePlayground();
  const text = $derived.by(() => {
    switch (problem.type) {
      case 'damaged':
        return 'This link is incomplete or corrupt. A new cluster was started instead.';
      case 'unknown-fault':
        return `This link names the fault “${problem.name}”, which this version does not know. A new cluster was started instead.`;
      case 'other-version':
        return 'This run is from another version of the playground. Its actions can be replayed, but the run may differ.';
      case 'own-run-of-other-version':
        return 'Your run is from another version of the playground. Its actions were replayed, but the run may differ.';
      case 'no-copy':
        return 'This address names a run that only another tab has stored. Your own cluster is shown instead. To share a run, use Copy link.';
      case 'long-link':
        return 'This run has so much data that a web server may reject its link.';
      case 'failed':
        return `The simulation has stopped: ${problem.reason ?? 'its code could not be loaded'}. Open the playground again.`;
    }
  });
</script>

<div role="alert">
  <p>{text}</p>
  {#if problem.type === 'other-version'}
    <button type="button" class="button primary" onclick={() => playground.open(problem.moment)}>
      Replay its actions
    </button>
  {/if}
  <button type="button" class="button" onclick={() => (playground.problem = null)}>Close</button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    margin: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--warn);
    border-radius: var(--radius);
    background: var(--warn-wash);
  }

  p {
    flex: 1 1 20rem;
    overflow-wrap: anywhere;
  }
</style>
