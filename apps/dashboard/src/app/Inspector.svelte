<script lang="ts">
  import { useConfirmation, useOverlay, usePreferences, useRouter } from '../state/context.js';
  import Icon from '../ui/Icon.svelte';
  import { inspectionKinds, loadInspection } from './inspections.js';
  import WidthHandle from './WidthHandle.svelte';

  /**
   * The panel on the right that shows one thing in detail, on every page. It covers a part of the page,
   * so nothing moves when it opens. The address says what it shows: `router.set({ entry: 'n1:7' })`
   * opens it. To add a kind of thing, add a line in inspections.ts. Esc closes the panel.
   */
  const confirmation = useConfirmation();
  const overlay = useOverlay();
  const preferences = usePreferences();
  const router = useRouter();

  const titles = {
    entry: 'Entry',
  };
  const kind = $derived(inspectionKinds.find((name) => router.params[name] !== undefined));

  function close(): void {
    if (kind) router.set({ [kind]: null });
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

{#if router.params.message !== undefined}
  {#await import('../features/cluster/messages/TracedMessage.svelte') then { default: TracedMessage }}
    <TracedMessage key={router.params.message} />
  {/await}
{/if}
{#if kind}
  <aside
    tabindex="-1"
    aria-label={titles[kind]}
    style:--width="{preferences.inspectorWidth}px"
    {@attach focused}
  >
    <WidthHandle />
    <header>
      <h2>{titles[kind]}</h2>
      <button type="button" class="button icon" aria-label="Close" onclick={close}>
        <Icon name="close" />
      </button>
    </header>
    <div class="content">
      {#await loadInspection(kind) then Inspection}
        <Inspection subject={router.params[kind] ?? ''} />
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
    width: min(var(--width), 100vw);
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
