<script lang="ts">
  import type { Recovery } from '@quorate/contract';
  import { tabStorage } from '../../api/node-token.js';
  import { useCluster } from '../../state/context.js';

  /** The progress and the result of a recovery, above every page. */
  const cluster = useCluster();
  const recovery = $derived(cluster.recording ? undefined : cluster.present.recovery);
  const text = $derived(recovery && textOf(recovery));
  const closedKey = 'quorate.closed-recovery';
  let closedText = $state(tabStorage()?.getItem(closedKey));

  function close(): void {
    closedText = text;
    tabStorage()?.setItem(closedKey, text ?? '');
  }

  function textOf(state: Recovery): string {
    if (state.step === 'comparing') {
      return 'Recovering: the nodes stop, and their logs are compared.';
    }
    const { step, survivor, keptIn, problem } = state;
    if (step === 'rebuilding') {
      return problem ?? `Recovering from ${survivor}, which has the newest log.`;
    }
    const next = problem ?? `The other nodes' old volumes, if they had any, are in ${keptIn}.`;
    return `The cluster was recovered from ${survivor}. ${next}`;
  }
</script>

{#if text && text !== closedText}
  <section aria-label="Recovery">
    <p role="status">{text}</p>
    {#if recovery?.step === 'done'}
      <button type="button" class="button" onclick={close}>Close</button>
    {/if}
  </section>
{/if}

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-1) clamp(var(--space-3), 3vw, var(--space-5));
    background: var(--warn-wash);
  }

  p {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
