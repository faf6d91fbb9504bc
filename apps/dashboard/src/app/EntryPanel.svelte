<script lang="ts">
  import EntryInspection from '../features/cluster/logs/EntryInspection.svelte';
  import Icon from '../ui/Icon.svelte';

  /** The panel with the details of a log entry. */
  const { entry, onclose }: { entry: string; onclose: () => void } = $props();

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

<aside tabindex="-1" aria-label="Entry" {@attach focused}>
  <header>
    <h2>Entry</h2>
    <button type="button" class="button icon" aria-label="Close" onclick={onclose}>
      <Icon name="close" />
    </button>
  </header>
  <div class="content"><EntryInspection subject={entry} /></div>
</aside>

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
