<script lang="ts">
  import { elementIds } from '../../actions/element-ids.js';
  import { useEmbedding } from '../../embedding.js';
  import { useCluster, useI18n } from '../../state/context.js';
  import ScrollingList from '../../ui/ScrollingList.svelte';
  import FeedRow from './components/FeedRow.svelte';
  import { causeOf, type FeedFilter, feedOf, mostLines } from './logic/feed.js';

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
  const i18n = useI18n();
  const words = $derived(i18n.t.events);

  let withDetails = $state(false);
  let heldAt = $state<number | null>(null);

  const span = $derived(filter?.span ?? { from: -Infinity, to: heldAt ?? cluster.view.at });
  const nodes = $derived(of === undefined ? null : [of]);
  const lines = $derived(feedOf(cluster.history, { nodes, ...filter, span, withDetails }));
  const cause = $derived(causeOf(lines, cluster.view));
</script>

<section class="card" aria-labelledby="events-title">
  <header>
    <h2 id="events-title">{words.title}</h2>
    <label><input type="checkbox" bind:checked={withDetails} /> {words.details}</label>
    {#if !filter && !embedding.simulation}
      <label>
        <input
          type="checkbox"
          onchange={({ currentTarget }) => (heldAt = currentTarget.checked ? span.to : null)}
        />
        {words.hold}
      </label>
    {/if}
  </header>
  <ScrollingList id={elementIds.events} height="24rem" aria-labelledby="events-title">
    {#each lines as line (line.key)}
      <FeedRow {line} isCause={line === cause} short={!filter} />
    {:else}
      <li class="eyebrow">{words.none}</li>
    {/each}
    {#if lines.length >= mostLines}<li class="eyebrow">{words.limited}</li>{/if}
  </ScrollingList>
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

  li {
    padding: var(--space-1) var(--space-4);
  }
</style>
