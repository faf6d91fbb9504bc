<script lang="ts">
  import { useCluster } from '../../../state/context.js';
  import { clock } from '../../../text/notation.js';
  import { count } from '../../../text/phrases.js';

  /** A node's latest events up to the playhead, newest first, in the words of its log. */
  const { id }: { id: string } = $props();

  const cluster = useCluster();
  const shownEvents = 60;
  const { entries } = $derived(cluster.history.events.of(id));
  const shown = $derived(entries.between(-Infinity, cluster.view.at).slice(-shownEvents).reverse());
</script>

<section class="card" aria-labelledby="node-events-title">
  <h2 id="node-events-title">Latest events</h2>
  <ol>
    {#each shown as entry (entry.key)}
      <li>
        <span class="eyebrow mono">{clock(entry.t)}</span>
        {entry.kind === 'gap' ? `${count(entry.missing, 'event')} missing` : entry.event.text}
      </li>
    {:else}
      <li class="eyebrow">No events yet.</li>
    {/each}
  </ol>
</section>

<style>
  section {
    padding: var(--space-3) var(--space-4);
  }

  li {
    display: flex;
    align-items: baseline;
    gap: var(--space-3);
    margin-top: var(--space-1);
  }
</style>
