<script lang="ts">
  import { useRecordings } from '../recordings.svelte.js';
  import { useCluster } from '../../../state/context.js';
  import { download } from '../../../ui/download.js';
  import Dialog from '../../../ui/Dialog.svelte';

  /** Writes all that is known into a file. */
  const { onclose }: { onclose: () => void } = $props();

  const cluster = useCluster();
  const recordings = useRecordings();
  let redacted = $state(false);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const file = await recordings.write(redacted);
    if (file) download(file, `quorate-${new Date().toISOString().slice(0, 19)}.raftrec`);
    onclose();
  }
</script>

<Dialog title="Save a recording" {onclose}>
  <form onsubmit={save}>
    {#if !cluster.runsElsewhere}
      <label>
        <input type="checkbox" bind:checked={redacted} />Leave out the output of the processes
      </label>
    {/if}
    <p class="eyebrow">
      A recording holds states, events, messages and metrics. It never holds
      {cluster.hasStore ? 'keys or values' : 'commands or their labels'}.
    </p>
    <div>
      <button type="button" class="button" onclick={onclose}>Cancel</button>
      <button class="button primary" disabled={recordings.busy !== null}>Save</button>
    </div>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-3);
    margin-top: var(--space-3);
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
