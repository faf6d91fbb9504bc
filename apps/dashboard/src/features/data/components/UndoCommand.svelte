<script lang="ts">
  import { useAccess, useCluster } from '../../../state/context.js';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { type EntryRange, undoCommand } from '../logic/undo-command.js';

  interface Props {
    readonly prefix: string;
    readonly range: EntryRange;
    /** The node whose history has the entries. */
    readonly nodeId: string;
    readonly onclear: () => void;
  }
  const { prefix, range, nodeId, onclear }: Props = $props();

  const access = useAccess();
  const cluster = useCluster();
  const node = $derived(cluster.present.nodes.find(({ id }) => id === nodeId));
  const url = $derived(node?.process?.url ?? node?.url);
  const command = $derived(url && undoCommand(prefix, range, url));
</script>

<section aria-label="Undo command">
  {#if command}
    <p class="note">
      Undoes only the selected entries. A large write has several, which can be on older pages. For
      a preview, add <code>--dry-run</code> after <code>undo</code>.
      {#if access.role !== null}Set QUORATE_TOKEN first.{/if}
    </p>
    <pre>{command}</pre>
  {:else}
    <p class="note">There is no command for this folder that is safe to paste.</p>
  {/if}
  <div class="buttons">
    {#if command}<CopyButton text={command} name="Copy the command" label="Copy the command" />{/if}
    <button type="button" class="button" onclick={onclear}>Clear the selection</button>
  </div>
</section>

<style>
  /* It stays in view while the user looks for the other end of the range. */
  section {
    position: sticky;
    bottom: 0;
    display: grid;
    gap: var(--space-2);
    padding-block: var(--space-2);
    border-top: 1px solid var(--control-line);
    background: var(--surface);
  }

  pre {
    white-space: pre-wrap;
    user-select: all;
  }

  @media (width < 60rem) {
    section {
      bottom: var(--foot);
    }
  }
</style>
