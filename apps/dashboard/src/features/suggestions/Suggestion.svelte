<script lang="ts">
  import { backend } from '../../api/backend.js';
  import { useCluster, usePlayhead, usePreferences } from '../../state/context.js';
  import Icon from '../../ui/Icon.svelte';
  import { nextStep } from './logic/next-step.js';

  /** Suggests what to try next. Never for a cluster that runs elsewhere, which may be in production. */
  const cluster = useCluster();
  const playhead = usePlayhead();
  const preferences = usePreferences();

  const isLocal = $derived(
    cluster.history.processes.length > 0 && !cluster.runsElsewhere && !backend().isSimulated,
  );
  const text = $derived(
    isLocal && playhead.isLive && preferences.chosen.suggestions === 'on'
      ? nextStep(cluster.history, cluster.view, playhead.hasReplayed)
      : null,
  );
</script>

{#if text}
  <aside aria-label="Suggestion">
    <span><b>Try this:</b> {text}</span>
    <button
      type="button"
      class="button icon"
      aria-label="Hide suggestions"
      title="Hide suggestions"
      onclick={() => preferences.choose('suggestions', 'off')}
    >
      <Icon name="close" size={12} />
    </button>
  </aside>
{/if}

<style>
  aside {
    display: flex;
    align-self: center;
    align-items: center;
    margin-left: auto;
    padding-left: var(--space-3);
    border-radius: var(--radius-s);
    background: color-mix(in srgb, var(--follower) 16%, var(--surface));
  }

  button {
    min-height: 1.5rem;
  }
</style>
