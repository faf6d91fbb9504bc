<script lang="ts">
  import { useConfirmation, useOverlay, useRouter } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';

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

  /** Takes the focus, and returns it to the link that opened the panel. */
  function focused(aside: HTMLElement): () => void {
    const before = document.activeElement;
    if (before !== document.body) aside.focus({ preventScroll: true });
    return () => {
      // Nodes of the ring are links in an SVG.
      const canTake = before instanceof HTMLElement || before instanceof SVGElement;
      if (canTake && before.isConnected) before.focus({ preventScroll: true });
    };
  }
</script>

<svelte:document {onkeydown} />

{#if message !== undefined}
  {#await import('../features/cluster/messages/TracedMessage.svelte') then { default: TracedMessage }}
    <TracedMessage key={message} />
  {/await}
{/if}
{#if entry !== undefined}
  <aside tabindex="-1" aria-label="Entry" {@attach focused}>
    <header>
      <h2>Entry</h2>
      <button type="button" class="button icon" aria-label="Close" onclick={close}>
        <Icon name="close" />
      </button>
    </header>
    <div class="content">
      {#await import('../features/cluster/logs/EntryInspection.svelte') then { default: EntryInspection }}
        <EntryInspection subject={entry} />
      {:catch problem}
        <p role="alert">This page could not be loaded: {String(problem)}</p>
      {/await}
    </div>
  </aside>
{/if}

<style>
  aside {
    position: fixed;
    top: var(--bar);
    right: 0;
    z-index: 2;
    display: flex;
    flex-direction: column;
    width: min(26rem, 100vw);
    height: calc(100dvh - var(--bar) - var(--foot, 0px));
    border-left: 1px solid var(--line);
    background: var(--surface);
    box-shadow: var(--shadow);
    outline: none;
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  .content {
    flex: 1;
    min-height: 0;
    padding: var(--space-4);
    overflow-y: auto;
    overscroll-behavior: contain;
  }

  @media (max-width: 44rem) {
    aside {
      top: auto;
      bottom: 0;
      left: 0;
      width: auto;
      height: min(70dvh, 36rem, 100dvh - var(--bar));
      border-top: 1px solid var(--control-line);
      border-left: 0;
    }
  }
</style>
