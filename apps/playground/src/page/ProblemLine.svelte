<script lang="ts">
  import { usePlayground } from './context.js';
  import type { Problem } from './playground.svelte.js';

  const { problem }: { problem: Problem } = $props();

  const playground = usePlayground();
  const words = $derived(playground.words);
  const text = $derived.by(() => {
    if (problem.type === 'unknown-fault') return words.problems.unknownFault(problem.name);
    if (problem.type === 'failed') return words.problems.failed(problem.reason);
    return words.problems[problem.type];
  });
</script>

<div role="alert">
  <p>{text}</p>
  {#if problem.type === 'other-version'}
    <button type="button" class="button primary" onclick={() => playground.open(problem.moment)}>
      {words.repeat}
    </button>
  {/if}
  <button type="button" class="button" onclick={() => (playground.problem = null)}>
    {words.close}
  </button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    margin-bottom: var(--space-2);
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
