<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from './Icon.svelte';

  interface Props {
    /** The text of the button. Default: three dots. */
    label?: string;
    /** For screen readers, for example `More actions on n1`. Default: the label. */
    name?: string;
    onclose?: () => void;
    children: Snippet;
  }
  /** A button that opens a popover. Esc closes it. For a list of buttons, use the class `menu-items`. */
  const { label, name = label, onclose, children }: Props = $props();

  const id = $props.id();
  /** Between the menu and its button or the edge of the screen, px. */
  const gap = 8;
  let opener: HTMLButtonElement;
  let open = $state(false);
  let position = $state('');

  function ontoggle({ newState }: ToggleEvent): void {
    open = newState === 'open';
    if (!open) onclose?.();
  }

  /** Below or above its button, where there is more room, and on the screen. */
  function onbeforetoggle(): void {
    const { top, bottom, left, right } = opener.getBoundingClientRect();
    const { clientWidth, clientHeight } = document.documentElement;
    const [above, below] = [top - gap, clientHeight - bottom - gap];
    const [side, offset] =
      left < clientWidth - right ? ['left', left] : ['right', clientWidth - right];
    position = [
      `${side}: clamp(${gap}px, ${offset}px, 100vw - var(--widest) - ${gap}px)`,
      below >= above ? `top: ${bottom + gap}px` : `bottom: ${clientHeight - top + gap}px`,
      `max-height: ${Math.max(above, below) - gap}px`,
    ].join(';');
  }
</script>

<button
  bind:this={opener}
  type="button"
  class={['button', { icon: label === undefined }]}
  popovertarget={id}
  aria-label={name}
  aria-expanded={open}
>
  {#if label === undefined}<Icon name="more" />{:else}{label}<Icon name="open" size={12} />{/if}
</button>
<div
  {id}
  popover="auto"
  role="group"
  aria-label={name}
  style={position}
  {ontoggle}
  {onbeforetoggle}
>
  {@render children()}
</div>

<style>
  div {
    --widest: min(18rem, 100vw - 1rem);

    position: fixed;
    inset: auto;
    width: max-content;
    min-width: 12rem;
    max-width: var(--widest);
    margin: 0;
    padding: var(--space-2);
    overflow-y: auto;
    border: 1px solid var(--control-line);
    border-radius: var(--radius-s);
    background: var(--surface);
    color: var(--ink);
    box-shadow: var(--shadow);
    text-align: left;
    white-space: normal;
  }
</style>
