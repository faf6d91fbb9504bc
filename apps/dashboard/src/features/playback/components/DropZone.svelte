<script lang="ts">
  import { useRecordings } from '../recordings.svelte.js';

  /** A recording can be dropped anywhere on the page. */
  const recordings = useRecordings();
  let over = $state(false);

  const bringsFile = (event: DragEvent) => event.dataTransfer?.types.includes('Files') === true;

  function ondragover(event: DragEvent): void {
    if (!bringsFile(event)) return;
    event.preventDefault();
    over = true;
  }

  function ondragleave(event: DragEvent): void {
    // Without a related element, the pointer has left the window.
    if (event.relatedTarget === null) over = false;
  }

  async function ondrop(event: DragEvent): Promise<void> {
    if (!bringsFile(event)) return;
    event.preventDefault();
    over = false;
    const file = event.dataTransfer?.files[0];
    if (file) await recordings.read(file);
  }
</script>

<svelte:window {ondragover} {ondragleave} {ondrop} />
{#if over}
  <p>Drop the recording to open it</p>
{/if}

<style>
  p {
    position: fixed;
    inset: var(--space-4);
    z-index: 9;
    display: grid;
    place-items: center;
    border: 2px dashed var(--ink);
    border-radius: var(--radius);
    background: color-mix(in srgb, var(--surface) 88%, transparent);
    font-size: var(--text-xl);
    pointer-events: none;
  }
</style>
