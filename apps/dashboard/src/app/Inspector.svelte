<script lang="ts">
  import { useConfirmation, useOverlay, useRouter } from '../state/context.js';

  /**
   * The details of the message or the log entry that the address names, as in `#/cluster?entry=n1:7`. They cover a part
   * of the page, so nothing moves when they open.
   */
  const confirmation = useConfirmation();
  const overlay = useOverlay();
  const router = useRouter();

  const { entry, message } = $derived(router.params);

  function close(): void {
    if (entry !== undefined) router.set({ entry: null });
  }

  function onkeydown(event: KeyboardEvent): void {
    // Dialogs are closed first.
    if (event.key === 'Escape' && !overlay.open && !confirmation.asked) close();
  }
</script>

<svelte:document {onkeydown} />

{#if message !== undefined}
  {#await
    import('../features/cluster/messages/TracedMessage.svelte') then { default: TracedMessage }
  }
    <TracedMessage key={message} />
  {/await}
{/if}
{#if entry !== undefined}
  {#await import('./EntryPanel.svelte') then { default: EntryPanel }}
    <EntryPanel {entry} onclose={close} />
  {:catch problem}
    <p role="alert">This page could not be loaded: {String(problem)}</p>
  {/await}
{/if}
