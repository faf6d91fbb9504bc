<script lang="ts">
  import type { Address } from '../../../api/node-stream.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { useDrafts } from '../state/drafts.js';
  import { useWhyNot } from '../state/why-not.js';
  import { isConflict, type Write } from '../state/writes.svelte.js';
  import WriteProgress from './WriteProgress.svelte';
  import { failureWords } from '../../../text/failure.js';
  import { writeWords } from '../write-words.js';

  interface Props {
    readonly write: Write;
    /** Where an undo is sent. */
    readonly address: Address | null;
    readonly isCompact?: boolean;
  }
  const { write, address, isCompact = false }: Props = $props();

  const { writes } = useDrafts();
  const whyNot = useWhyNot();
  const { operation, problem, answered } = $derived(write);
  const name = $derived(writeWords[operation.verb](operation.key));
</script>

<div data-testid="write" data-state={problem ? 'failed' : answered ? 'done' : 'requested'}>
  <p class="head">
    <b>{write.isUndo ? `Undo: ${name}` : name}</b>
    {#if write.canUndo && address}
      <button
        type="button"
        class="button"
        aria-label="Undo the change of {operation.key}"
        disabled={whyNot() !== null}
        title={whyNot()}
        onclick={() => writes.undo(write, address)}
      >
        Undo
      </button>
    {/if}
    <CopyButton text={write.curl} name="Copy as curl" label="curl" />
  </p>
  {#if problem}<p data-field="problem">
      {isConflict(problem)
        ? 'The key changed in the meantime. Nothing was written.'
        : failureWords.explain(problem)}
    </p>{/if}
  {#if problem?.outcome !== 'not-applied'}<WriteProgress
      {write}
      {isCompact}
      failed={problem !== null}
    />{/if}
</div>

<style>
  div {
    padding-left: var(--space-3);
    border-left: 2px solid var(--control-line);
  }

  [data-state='done'] {
    border-color: var(--ok);
  }

  [data-state='failed'] {
    border-color: var(--warn);
  }

  .head {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }

  b {
    flex: 1;
    color: var(--ink);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
