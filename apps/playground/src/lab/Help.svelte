<script lang="ts">
  import Prose from '../lessons/Prose.svelte';
  import { createViewer } from './editor/editor.js';
  import Editor from './editor/Editor.svelte';
  import { rules, sourcePage } from './exercises/catalogue.js';
  import type { Workbench } from './workbench.svelte.js';

  /** The hints and our answer. Links open a new tab, so that a check and its run stay here. */
  const { bench }: { bench: Workbench } = $props();

  const { exercise, shownHints } = $derived(bench);
  const rule = $derived(rules.find((one) => one === exercise));
  const steps = $derived(['Hint 1 of 2', 'Hint 2 of 2', ...(rule ? ['Show the solution'] : [])]);
  const answer = $derived(rule && shownHints > 2 && createViewer(rule.answer, 'Solution'));

  $effect(() => {
    const view = answer;
    if (view) return () => view.destroy();
  });
</script>

<section class="card" aria-label="Help">
  <div class="row">
    <h2>Help</h2>
    <a href="?lesson={exercise.lesson}" target="_blank">
      {rule ? 'The lesson on this rule' : 'All the rules'}
    </a>
    <button
      type="button"
      class="button"
      onclick={() => (bench.shownHints = (shownHints + 1) % (steps.length + 1))}
    >
      {steps[shownHints] ?? 'Hide the help'}
    </button>
  </div>
  <small translate="yes">
    Write plain JavaScript. All nodes and runs share variables outside your function.
    <code>console.log</code> output appears on each call’s card.
  </small>
  <div aria-live="polite">
    {#each exercise.hints.slice(0, shownHints) as text (text)}
      <p><Prose {text} /></p>
    {/each}
    {#if rule && answer}
      <p>
        The solution is below. The library has the same rule in
        <a href="{sourcePage(rule)}#rule" target="_blank">
          {rule.source.name}, {rule.source.file}
        </a>.
      </p>
      <Editor view={answer} />
    {/if}
  </div>
</section>

<style>
  section {
    padding: var(--space-3) var(--space-4);
  }

  .row {
    display: grid;
    grid-template-columns: 1fr auto auto;
    align-items: center;
    gap: var(--space-3);
  }

  p {
    margin-block: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--inset);
  }

  a,
  small {
    color: var(--ink-soft);
  }
</style>
