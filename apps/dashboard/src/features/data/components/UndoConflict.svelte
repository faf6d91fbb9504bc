<script lang="ts">
  import type { Address } from '../../../api/node-stream.js';
  import { duration } from '../../../text/notation.js';
  import { visible } from '../../../text/visible.js';
  import { type Lifetime, renamedKeyOf } from '../logic/kv-request.js';
  import { useDrafts } from '../state/drafts.js';
  import type { Expected, Undo } from '../state/undo.svelte.js';
  import { useWhyNot } from '../state/why-not.js';
  import type { Present, Write } from '../state/write.svelte.js';
  import Comparison from './Comparison.svelte';

  interface Props {
    readonly undo: Undo;
    readonly undone: Write;
    readonly theirs: Present;
    readonly address: Address | null;
  }
  /** The key is not as this page left it: shows the current and the old value, and asks. */
  const { undo, undone, theirs, address }: Props = $props();

  const { writes } = useDrafts();
  const whyNot = useWhyNot();
  const renamed = $derived(renamedKeyOf(undo.operation));
  const name = $derived(visible(renamed ?? undo.operation.key));
  /** null if the key did not exist before the write. */
  const old = $derived(undo.operation.verb === 'set' ? undo.operation : null);
  const hasChoice = $derived(theirs !== null || (old !== null && renamed === undefined));
  const mayForce = $derived(theirs !== null && undo.isRepeated && renamed === undefined);
  const disabled = $derived(address === null || whyNot() !== null || !undone.isUndoable);
  const showsExpiry = $derived(
    [theirs, old].some((one) => (one?.lease ?? one?.ttlMs) !== undefined),
  );

  function expiryText({ lease, ttlMs }: Lifetime): string {
    if (lease !== undefined) return `has lease ${lease}`;
    return ttlMs === undefined ? 'never expires' : `expires in ${duration(ttlMs)}`;
  }

  function replace(expected: Expected): void {
    if (address) void writes.undo(undone, address, expected);
  }
</script>

<Comparison values={hasChoice ? [theirs?.value ?? null, old?.value ?? null] : null} name="old">
  {#snippet reason()}
    <b class="clamped" title={name}>{undo.isUndo ? 'Undo' : 'Redo'}: {name}</b>
    {#if theirs}
      <b>The key is not as this page left it. Nothing was written.</b>
    {:else}
      <b>The key has expired or was deleted. Nothing was written.</b>
    {/if}
    {#if theirs && showsExpiry}The current value {expiryText(theirs)}.{/if}
    {#if renamed !== undefined}
      {#if theirs}It can get its old name back, with the current value.{/if}
    {:else if old === null}
      The key did not exist before your change.
    {:else if showsExpiry}
      The old value {old.keepTtl && theirs ? 'would keep that expiry' : expiryText(old)}.
    {/if}
    {#if mayForce}
      If the key changes too often, you can replace any value. This cannot be undone.
    {/if}
  {/snippet}
  {#snippet choices()}
    <button type="button" class="button" onclick={() => writes.cancelUndo(undone)}>
      {hasChoice ? 'Leave it as it is' : 'OK'}
    </button>
    {#if hasChoice}
      <button
        type="button"
        class={['button', theirs ? 'danger' : 'primary']}
        {disabled}
        onclick={() => replace(theirs)}
      >
        {renamed === undefined
          ? old
            ? 'Restore the old value'
            : 'Delete the key'
          : 'Rename it back'}
      </button>
    {/if}
    {#if mayForce}
      <button type="button" class="button danger" {disabled} onclick={() => replace('any')}>
        Replace any value
      </button>
    {/if}
  {/snippet}
</Comparison>
