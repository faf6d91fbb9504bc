<script lang="ts">
  import { useRecordings } from './recordings.svelte.js';
  import { useCluster, useI18n, useTimeRange } from '../../state/context.js';
  import { download } from '../../ui/download.js';
  import Dialog from '../../ui/Dialog.svelte';

  /** Writes all that is known, or the visible part of it, into a file. */
  const { onclose }: { onclose: () => void } = $props();

  const cluster = useCluster();
  const i18n = useI18n();
  const range = useTimeRange();
  const recordings = useRecordings();
  const words = $derived(i18n.t.time.recording);
  let part = $state<'whole' | 'visible'>('whole');
  let redacted = $state(false);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const bounds = cluster.bounds;
    const { from, to } = part === 'whole' ? bounds : range.at(bounds.to);
    const span = { from: Math.max(from, bounds.from), to: Math.min(to, bounds.to) };
    const file = await recordings.write(span, redacted);
    if (file) download(file, `quorate-${new Date(span.to).toISOString().slice(0, 19)}.raftrec`);
    onclose();
  }
</script>

<Dialog title={words.export} {onclose}>
  <form onsubmit={save}>
    <fieldset>
      <legend class="hidden-text">{words.export}</legend>
      <label><input type="radio" value="whole" bind:group={part} />{words.whole}</label>
      <label><input type="radio" value="visible" bind:group={part} />{words.visible}</label>
    </fieldset>
    <label><input type="checkbox" bind:checked={redacted} />{words.redact}</label>
    <p class="eyebrow">{words.contains}</p>
    <div>
      <button type="button" class="button" onclick={onclose}>
        {i18n.t.actions.confirm.cancel}
      </button>
      <button class="button primary" disabled={recordings.busy !== null}>{words.save}</button>
    </div>
  </form>
</Dialog>

<style>
  form,
  fieldset {
    display: grid;
    gap: var(--space-3);
    margin: var(--space-3) 0 0;
    padding: 0;
    border: 0;
  }

  label {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.5rem;
  }

  div {
    display: flex;
    justify-content: flex-end;
    gap: var(--space-2);
  }
</style>
