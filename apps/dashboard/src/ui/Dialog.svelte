<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from './Icon.svelte';

  interface Props {
    title: string;
    onclose: () => void;
    /** Where the focus goes when the dialog is closed. Default: to the control that opened it. */
    focusAfter?: (opener: HTMLElement) => HTMLElement | null;
    children: Snippet;
  }
  /** A native modal dialog. Esc, the close button and a click outside close it. */
  const { title, onclose, focusAfter = (opener) => opener, children }: Props = $props();

  const id = $props.id();

  function open(dialog: HTMLDialogElement): () => void {
    const opener = document.activeElement;
    dialog.showModal();
    return () => {
      if (!(opener instanceof HTMLElement && opener.isConnected)) return;
      // A menu has closed in the meantime, so its button takes the focus.
      const menu = opener.closest('[popover]');
      const menuButton =
        menu && document.querySelector<HTMLElement>(`[popovertarget="${menu.id}"]`);
      (menuButton ?? focusAfter(opener))?.focus();
    };
  }

  /** Selecting text in a field may end outside of the dialog. The browser reports that as a click there. */
  let wasPressedOutside = false;

  function onpointerdown({ target, currentTarget }: PointerEvent): void {
    wasPressedOutside = target === currentTarget;
  }

  function onclick({ target, currentTarget }: MouseEvent): void {
    if (wasPressedOutside && target === currentTarget) onclose();
  }
</script>

<dialog {@attach open} aria-labelledby="{id}-title" {onclose} {onpointerdown} {onclick}>
  <div>
    <header>
      <h2 id="{id}-title" class="clamped" {title}>{title}</h2>
      <button type="button" class="button icon" aria-label="Close" onclick={onclose}>
        <Icon name="close" />
      </button>
    </header>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    width: min(34rem, calc(100vw - 2rem));
    max-height: calc(100dvh - 2rem);
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
    color: var(--ink);
    box-shadow: var(--shadow);
  }

  dialog::backdrop {
    background: var(--veil);
  }

  div {
    padding: var(--space-4) var(--space-5) var(--space-5);
  }

  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
    margin-bottom: var(--space-3);
  }
</style>
