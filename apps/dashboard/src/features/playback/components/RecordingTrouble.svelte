<script lang="ts">
  import { useRecordings } from '../recordings.svelte.js';
  import { useI18n } from '../../../state/context.js';
  import type { RecordingTrouble } from '../recordings.svelte.js';

  /** Why a file could not be opened or written. */
  const { trouble }: { trouble: RecordingTrouble } = $props();

  const i18n = useI18n();
  const recordings = useRecordings();
  const words = $derived(i18n.t.time.recording);
  const sentence = $derived.by(() => {
    switch (trouble.kind) {
      case 'foreign':
        return words.trouble.foreign();
      case 'newer':
        return words.trouble.newer(trouble.version);
      case 'damaged':
        return words.trouble.damaged(trouble.line, trouble.byte);
      case 'too-large':
        return words.trouble['too-large'](trouble.limitBytes / 1024 / 1024);
      case 'failed':
        return words.trouble.failed(trouble.message);
    }
  });
</script>

<div role="alert">
  <p>{sentence}</p>
  <button type="button" class="button" onclick={recordings.dismiss}>{words.dismiss}</button>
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
