<script lang="ts">
  import { maxCodeLength } from '../links/lab-link.js';
  import { usePlayground } from '../page/context.js';
  import { copyLink } from '../page/copy-link.js';
  import { replaceCode } from './editor/editor.js';
  import Editor from './editor/Editor.svelte';
  import { exercises } from './exercises/catalogue.js';
  import { addressOf, lab } from './lab.svelte.js';
  import Verdict from './Verdict.svelte';
  import type { Workbench } from './workbench.svelte.js';

  /** The question, the code, and what a check has found. */
  const { bench }: { bench: Workbench } = $props();

  const playground = usePlayground();
  const { exercise, editors, link, progress, isTooLong } = $derived(bench);
  let note = $state('');
  /** The code before a reset. A phone has no key for undo. */
  let replaced = $state('');
  const canUndo = $derived(replaced !== '' && bench.isAtStart);

  async function copy(): Promise<void> {
    const address = new URL(addressOf(exercise, await bench.pack()), location.href);
    note = await copyLink(address.href, 'It contains this code, and the result of its check.');
  }

  function startAgainOrUndo({ rule, view }: (typeof editors)[number]): void {
    const before = replaceCode(view, canUndo ? replaced : rule.start);
    replaced = before === rule.start ? '' : before;
  }

  function checkOrCancel(): void {
    note = '';
    if (progress === null) void bench.check();
    else bench.cancel();
  }

  function focusTitle(title: HTMLElement): void {
    if (bench.focus === null) title.focus({ preventScroll: true });
  }
</script>

<section class="card" aria-label="Exercise">
  {#if lab.problem}<p class="notice" role="alert">{lab.problem}</p>{/if}
  <h2 translate="yes" tabindex="-1" {@attach focusTitle}>
    {exercises.indexOf(exercise) + 1}. {exercise.title}
  </h2>
  <p class="question" translate="yes">{exercise.question}</p>
  {#if link}
    <p class="notice">
      This code is from a link. It runs only when you click Check, and does not replace your own.
      {#if bench.copy !== null && bench.isSaved}
        This browser keeps your edits, and offers them when you open the link again.
      {:else if bench.copy === null && lab.copies.length > 0}
        You have edited this link before.
        {#each lab.copies as id, position (id)}
          <button type="button" class="button" onclick={() => lab.open(playground, exercise, id)}>
            Show my edits{lab.copies.length > 1 ? ` (${position + 1})` : ''}
          </button>
        {/each}
      {/if}
      <button type="button" class="button" onclick={() => lab.open(playground, exercise)}>
        Show my own code
      </button>
    </p>
  {:else if editors.length === 1}
    <p translate="yes">
      <b>The starting code contains at least one bug.</b> Click Check to test it against figure 2 of
      the Raft paper, and then fix it.
    </p>
  {/if}
  {#each editors as { rule, view } (rule.id)}
    {#if editors.length === 1}
      <Editor {view} />
    {:else}
      <details bind:open={bench.unfolded[rule.id]}>
        <summary class="mono">{rule.id}</summary>
        <Editor {view} />
      </details>
    {/if}
  {/each}
  {#if isTooLong}
    <p class="notice" role="alert">A function may have at most {maxCodeLength} characters.</p>
  {:else if !bench.isSaved}
    <p class="notice" role="alert">
      This browser does not store your code. Copy a link to keep it.
    </p>
  {/if}
  <div class="buttons">
    <button
      type="button"
      class="button primary"
      title="Ctrl+Enter or ⌘+Enter in the editor"
      disabled={isTooLong && progress === null}
      onclick={checkOrCancel}
    >
      {progress === null ? 'Check' : 'Cancel'}
    </button>
    <span>{progress === null ? '' : `${progress.toLocaleString('en')} runs…`}</span>
    {#each editors.length === 1 && !link ? editors : [] as editor (editor)}
      <button type="button" class="button" onclick={() => startAgainOrUndo(editor)}>
        {canUndo ? 'Undo reset' : 'Reset code'}
      </button>
    {/each}
    <button type="button" class="button" disabled={isTooLong} onclick={copy}>Copy link</button>
  </div>
  <div role="status">
    {#if note}<p class="note">{note}</p>{/if}
    <Verdict {bench} />
  </div>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-4) var(--space-4) var(--space-1);
  }

  h2 {
    outline: none;
    font-size: 1.125rem;
  }

  .question {
    font-size: var(--text-l);
  }

  .notice {
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--warn);
    border-radius: var(--radius-s);
    background: var(--warn-wash);
    overflow-wrap: anywhere;
  }

  summary {
    padding-block: var(--space-1);
    cursor: pointer;
  }

  details + details {
    margin-top: calc(-1 * var(--space-2));
  }

  .buttons {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .primary {
    min-width: 6rem;
    min-height: 2.25rem;
    font-size: var(--text-l);
  }

  span,
  .note {
    flex: 1;
    color: var(--ink-soft);
  }

  .note {
    margin-bottom: var(--space-3);
  }
</style>
