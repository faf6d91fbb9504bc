<script lang="ts">
  import type { Problem } from '../../../api/failure.js';
  import type { Address } from '../../../api/node-stream.js';
  import { useCluster } from '../../../state/context.js';
  import { causeText, failureText } from '../../../text/failure.js';
  import { integer } from '../../../text/notation.js';
  import { visible } from '../../../text/visible.js';
  import { renamedKeyOf, requestOf } from '../logic/kv-request.js';
  import { useDrafts } from '../state/drafts.js';
  import { Undo } from '../state/undo.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import { isConflict, type Write } from '../state/write.svelte.js';
  import CopyCurl from './CopyCurl.svelte';

  /** An undo or a retry is sent to `address`. */
  const { write, address }: { write: Write; address: Address | null } = $props();

  const cluster = useCluster();
  const { writes } = useDrafts();
  const whyNot = useWhyNot();
  const { operation, problem, index, isInDoubt } = $derived(write);
  const name = $derived(visible(operation.key));
  const renamed = $derived(renamedKeyOf(operation));
  const verb = $derived(
    renamed === undefined
      ? { set: 'Write', remove: 'Delete' }[operation.verb]
      : `Rename ${visible(renamed)} to`,
  );
  const title = $derived(`${write.isUndo ? 'Undo: ' : ''}${verb} ${name}`);
  const isExpired = ({ deadline }: Write) => deadline <= cluster.present.at;
  const undo = $derived(write instanceof Undo ? write : null);
  const isTooLate = $derived(undo?.undone ? isExpired(undo.undone) : false);
  const canRetry = $derived(problem && isInDoubt && !isTooLate);

  function explain(failure: Problem): string {
    // The error of a retry says nothing about the first attempt.
    if (isInDoubt) return `${causeText(failure)} This may have taken effect.`;
    if (undo && failure.code === 'lease-not-found') {
      return 'The old value’s lease has ended, so this cannot be undone.';
    }
    if (!isConflict(failure)) return failureText(failure);
    if (undo) return 'The key is not as this page left it. Nothing was written.';
    return write.before === null
      ? 'The key exists already. Nothing was written.'
      : 'The key changed in the meantime. Nothing was written.';
  }

  /** The first page loads the comparison only when it is needed. */
  async function loadUndoConflict() {
    return (await import('./UndoConflict.svelte')).default;
  }
</script>

{#snippet button(label: string, onclick: () => void)}
  <button
    type="button"
    class="button"
    aria-label="{label} the change of {name}"
    disabled={whyNot() !== null}
    title={whyNot()}
    {onclick}
  >
    {label}
  </button>
{/snippet}

{#snippet summary()}
  <div data-testid="write" data-state={problem ? 'failed' : index === null ? 'requested' : 'done'}>
    <p>
      <b class="clamped" {title}>{title}</b>
      {#if problem}
        <span data-field="problem">{explain(problem)}</span>
        {#if canRetry}Retry finds out, and applies it at most once.{/if}
        Sent to {write.address.id}.
      {:else if index === null}
        Sent to {write.address.id}, no response yet…
      {:else}
        Committed at index {integer(index)}, via {write.address.id}.
        {#if isExpired(write)}The previous value has expired, so this cannot be undone.{/if}
      {/if}
    </p>
    {#if address && canRetry}
      {@render button('Retry', () => void writes.retry(write, address))}
    {:else if address && write.isUndoable && !isExpired(write)}
      {@render button(write.isUndo ? 'Redo' : 'Undo', () => void writes.undo(write, address))}
    {/if}
    {#if renamed === undefined}
      <CopyCurl request={requestOf(write.address.url, operation)} label="curl" />
    {/if}
  </div>
{/snippet}

{#if undo?.conflict && undo.undone && !isTooLate}
  {#await loadUndoConflict()}
    {@render summary()}
  {:then UndoConflict}
    <UndoConflict {undo} undone={undo.undone} theirs={undo.conflict.theirs} {address} />
  {:catch}
    {@render summary()}
  {/await}
{:else}
  {@render summary()}
{/if}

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
    color: var(--ink);
    font-weight: 600;
  }
</style>
