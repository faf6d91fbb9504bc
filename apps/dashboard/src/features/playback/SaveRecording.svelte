<script lang="ts">
  import { useRecordings } from './recordings.svelte.js';
  import { useCluster, useTimeRange } from '../../state/context.js';
  import { download } from '../../ui/download.js';
  import Dialog from '../../ui/Dialog.svelte';

  /** Writes all that is known, or the visible part of it, into a file. */
  const { onclose }: { onclose: () => void } = $props();

  const cluster = useCluster();
  const range = useTimeRange();
  const recordings = useRecordings();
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

<Dialog title="Save a recording" {onclose}>
  <form onsubmit={save}>
    <fieldset>
      <legend class="hidden-text">Save a recording</legend>
      <label><input type="radio" value="whole" bind:group={part} />The whole history</label>
      <label>
        <input type="radio" value="visible" bind:group={part} />The range of the time bar
      </label>
    </fieldset>
    <label>
      <input type="checkbox" bind:checked={redacted} />Leave out the output of the processes
    </label>
    <p class="eyebrow">
      A recording holds states, events, messages and metrics. It never holds keys or values.
    </p>
    <div>
      <button type="button" class="button" onclick={onclose}> Cancel </button>
      <button class="button primary" disabled={recordings.busy !== null}>Save</button>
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
