<script lang="ts">
  import type { Address } from '../../../api/node-stream.js';
  import { failureText } from '../../../text/failure.js';
  import { integer } from '../../../text/notation.js';
  import { visible } from '../../../text/visible.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { useDrafts } from '../state/drafts.js';
  import { useWhyNot } from '../state/why-not.js';
  import { isConflict, type Write } from '../state/writes.svelte.js';

  /** An undo is sent to `address`. */
  const { write, address }: { write: Write; address: Address | null } = $props();

  const { writes } = useDrafts();
  const whyNot = useWhyNot();
  const { operation, problem, index } = $derived(write);
  const isSet = $derived(operation.verb === 'set');
  const conflict = $derived(
    write.before === null ? 'The key exists already.' : 'The key changed in the meantime.',
  );
</script>

<div data-testid="write" data-state={problem ? 'failed' : index === null ? 'requested' : 'done'}>
  <p>
    <b>{write.isUndo ? 'Undo: ' : ''}{isSet ? 'Write' : 'Delete'} {visible(operation.key)}</b>
    {#if problem}
      <span data-field="problem">
        {isConflict(problem) ? `${conflict} Nothing was written.` : failureText(problem)}
      </span>
    {:else if index === null}
      Sent, no response yet…
    {:else}
      Committed at index {integer(index)}.
    {/if}
  </p>
  {#if write.canUndo && address}
    <button
      type="button"
      class="button"
      aria-label="Undo the change of {visible(operation.key)}"
      disabled={whyNot() !== null}
      title={whyNot()}
      onclick={() => writes.undo(write, address)}
    >
      Undo
    </button>
  {/if}
  <CopyButton text={write.curl} name="Copy as curl" label="curl" />
</div>

<style>
  div {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding-left: var(--space-3);
    border-left: 2px solid var(--control-line);
  }

  [data-state='done'] {
    border-color: var(--ok);
  }

  [data-state='failed'] {
    border-color: var(--warn);
  }

  p {
    flex: 1;
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  b {
    display: block;
    color: var(--ink);
    font-weight: 600;
  }
</style>
