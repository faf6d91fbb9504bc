<script lang="ts">
  import { duration, integer } from '../../../text/notation.js';
  import type { Found } from '../logic/kv-request.js';
  import type { KeyWrite } from '../state/key-write.svelte.js';
  import Comparison from './Comparison.svelte';

  interface Props {
    readonly write: KeyWrite;
    readonly theirs: Found | null;
    readonly isBusy: boolean;
    readonly overwrite: (isForced: boolean) => unknown;
    readonly takeTheirs: () => void;
    readonly editAgain?: () => void;
  }
  /** The key is not as the user was shown it: shows both values, and asks what to do. */
  const { write, theirs, isBusy, overwrite, takeTheirs, editAgain }: Props = $props();

  const { ttlMs, lease } = $derived(write.lifetime);
  const mayForce = $derived(theirs !== null && write.conflict?.isRepeated === true);
</script>

<Comparison values={theirs && [theirs.value, write.value()]} name="yours">
  {#snippet reason()}
    {#if theirs}
      <b>
        {write.base
          ? 'The key changed in the meantime. Nothing was written.'
          : 'The key exists already. Nothing was written.'}
      </b>
      The current value was committed at index {integer(theirs.index)}.
      {#if mayForce}
        If the key changes too often, you can overwrite any value. This cannot be undone.
      {/if}
    {:else}
      <b>The key has expired or was deleted. Nothing was written.</b>
      {#if lease !== undefined}
        It can be created again with lease {lease}, unless that has ended.
      {:else if ttlMs !== undefined}
        If you create it again, it expires in {duration(ttlMs)}.
      {/if}
    {/if}
  {/snippet}
  {#snippet choices()}
    <button
      type="button"
      class={['button', theirs ? 'danger' : 'primary']}
      disabled={isBusy}
      onclick={() => overwrite(false)}
    >
      {theirs ? 'Overwrite' : 'Create it again'}
    </button>
    <button type="button" class="button" onclick={takeTheirs}>Discard mine</button>
    {#if editAgain}<button type="button" class="button" onclick={editAgain}>Edit again</button>{/if}
    <!-- Last, so that a double click on the first button cannot hit it. -->
    {#if mayForce}
      <button type="button" class="button danger" disabled={isBusy} onclick={() => overwrite(true)}>
        Overwrite any value
      </button>
    {/if}
  {/snippet}
</Comparison>
