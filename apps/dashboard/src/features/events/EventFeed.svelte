<script lang="ts">
  import { useEmbedding } from '../../embedding.js';
  import { useCluster } from '../../state/context.js';
  import FeedRow from './components/FeedRow.svelte';
  import { causeOf, type FeedFilter, feedOf, maxLines } from './logic/feed.js';

  interface Props {
    /** Shows only the events of this node. */
    of?: string;
    /** Without one, shows everything up to the playhead. */
    filter?: FeedFilter;
  }
  /** What happens in the cluster, sentence by sentence, newest first. */
  const { of, filter }: Props = $props();

  const cluster = useCluster();
  const embedding = useEmbedding();

  let withDetails = $state(false);
  let pausedAt = $state<number | null>(null);

  const span = $derived(filter?.span ?? { from: -Infinity, to: pausedAt ?? cluster.view.at });
  const nodes = $derived(of === undefined ? null : [of]);
  const lines = $derived(feedOf(cluster.history, { nodes, ...filter, span, withDetails }));
  const cause = $derived(causeOf(lines, cluster.view));
</script>

<section class="card" aria-labelledby="events-title">
  <header>
    <h2 id="events-title">What happens</h2>
    <label><input type="checkbox" bind:checked={withDetails} /> Details</label>
    {#if !filter && !embedding.simulation}
      <label>
        <input
          type="checkbox"
          onchange={({ currentTarget }) => (pausedAt = currentTarget.checked ? span.to : null)}
        />
        Pause feed
      </label>
    {/if}
  </header>
  <!-- Only an element that takes the focus can be scrolled by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ol tabindex="0" aria-labelledby="events-title">
    {#each lines as line (line.key)}
      <FeedRow {line} isCause={line === cause} short={!filter} />
    {:else}
      <li class="eyebrow">Nothing has happened yet.</li>
    {/each}
    {#if lines.length >= maxLines}<li class="eyebrow">
        Older events are left out. Choose their period on the Timeline.
      </li>{/if}
  </ol>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
    overflow: hidden;
  }

  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    margin-right: auto;
  }

  label {
    display: inline-flex;
    align-items: center;
    min-height: 1.5rem;
    color: var(--ink-soft);
    font-size: var(--text-s);
  }

  ol {
    flex: 1 1 24rem;
    padding: var(--space-2) 0;
    overflow-y: auto;
    overscroll-behavior: contain;
    outline-offset: -2px;
  }

  li {
    padding: var(--space-1) var(--space-4);
  }
</style>
