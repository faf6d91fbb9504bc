<script lang="ts">
  import Prose from './Prose.svelte';

  interface Props {
    href: string;
    /** Opens the address without loading the page anew. */
    open: () => unknown;
    number?: number;
    title: string;
    isFinished?: boolean;
  }

  /** A line in the list of lessons or puzzles. */
  const { href, open, number, title, isFinished }: Props = $props();

  /** With a modifier key, the browser opens the address elsewhere. */
  function onclick(event: MouseEvent): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open();
  }
</script>

<a {href} {onclick}>
  <span>{number}</span>
  <Prose text={title} />
  {#if isFinished}<b role="img" aria-label="finished">✓</b>{/if}
</a>

<style>
  a {
    display: grid;
    grid-template-columns: 1.5rem 1fr auto;
    padding: 0.125rem var(--space-1);
    border-radius: var(--radius-s);
    color: inherit;
    text-decoration: none;
  }

  a:hover {
    background: var(--inset);
  }

  span {
    color: var(--ink-soft);
  }

  b {
    color: var(--ok);
  }
</style>
