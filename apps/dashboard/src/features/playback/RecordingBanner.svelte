<script lang="ts">
  import { elementIds } from '../../actions/element-ids.js';
  import { useRecordings } from './recordings.svelte.js';
  import { useActions, useCluster, useI18n } from '../../state/context.js';
  import DropZone from './components/DropZone.svelte';
  import RecordingTrouble from './components/RecordingTrouble.svelte';

  /** Which recording is shown, why one could not be opened, and where to open one without a cluster. */
  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const recordings = useRecordings();
  const words = $derived(i18n.t.time.recording);
  const open = $derived(recordings.open);
  const alone = $derived(
    open === null && cluster.present.supervisor === 'closed' && cluster.present.nodes.length === 0,
  );

  async function take(input: HTMLInputElement): Promise<void> {
    const file = input.files?.[0];
    if (file) await recordings.read(file);
    // Lets the user choose the same file again.
    input.value = '';
  }

  function day(time: number): string {
    return new Intl.DateTimeFormat(i18n.language, {
      dateStyle: 'medium',
      timeStyle: 'short',
    }).format(time);
  }
</script>

<input
  id={elementIds.recording}
  hidden
  type="file"
  accept=".raftrec"
  aria-label={i18n.t.time.actions.open}
  onchange={({ currentTarget }) => take(currentTarget)}
/>
<DropZone />

{#if recordings.busy}
  <p class="note" role="status">
    {recordings.busy === 'opening' ? words.opening : words.writing}
  </p>
{/if}
{#if recordings.trouble}
  <RecordingTrouble trouble={recordings.trouble} />
{/if}
{#if open}
  <section class="note recorded" aria-label={words.banner(words.cluster(open.clusterId), '')}>
    <p>
      <b>{words.banner(words.cluster(open.clusterId), day(open.madeAt))}</b>
      {#if open.redacted}{words.redacted}{/if}
      {#if recordings.skipped > 0}{words.skipped(recordings.skipped)}{/if}
    </p>
    <button type="button" class="button" onclick={() => recordings.close()}>
      {i18n.t.time.actions.close}
    </button>
  </section>
{:else if alone}
  <section class="note" aria-label={i18n.t.time.actions.open}>
    <p>{words.offer}</p>
    <button type="button" class="button primary" onclick={() => actions.find('time:open')?.run()}>
      {i18n.t.time.actions.open}
    </button>
  </section>
{/if}

<style>
  .note {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding: var(--space-2) var(--space-5);
    border-bottom: 1px solid var(--line);
    background: var(--inset);
  }

  .recorded {
    border-left: 4px solid var(--ink);
  }

  @media (max-width: 44rem) {
    .note {
      padding: var(--space-2) var(--space-3);
    }
  }
</style>
