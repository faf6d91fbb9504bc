<script lang="ts">
  import { useRecordings } from '../recordings.svelte.js';
  import type { RecordingTrouble } from '../recordings.svelte.js';

  /** Why a file could not be opened or written. */
  const { trouble }: { trouble: RecordingTrouble } = $props();

  const recordings = useRecordings();
  const sentence = $derived.by(() => {
    switch (trouble.kind) {
      case 'foreign':
        return 'This file is not a recording.';
      case 'newer':
        return `A later version of Quorate wrote this recording (format ${trouble.version}): open it there.`;
      case 'damaged':
        return `The recording is damaged in line ${trouble.line}, at byte ${trouble.byte} of its text. Nothing of it was opened.`;
      case 'too-large':
        return `The recording holds more than ${trouble.limitBytes / 1024 / 1024} MiB, which is more than this page opens.`;
      case 'failed':
        return `The browser could not do that: ${trouble.message}`;
    }
  });
</script>

<div role="alert">
  <p>{sentence}</p>
  <button type="button" class="button" onclick={recordings.dismiss}>Dismiss</button>
</div>

<style>
  div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-4);
    padding: var(--space-2) var(--space-5);
    border-bottom: 1px solid var(--line);
    background: var(--crit-wash);
    color: var(--crit);
  }
</style>
