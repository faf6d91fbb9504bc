<script lang="ts">
  import SaveRecording from '../playback/SaveRecording.svelte';
  import EventFeed from '../events/EventFeed.svelte';
  import { type Topic, topics } from '../events/topics.js';
  import { nodesIn } from './logic/nodes-in.js';
  import { timelineOf } from '../../history/timeline/timeline.js';
  import { useActions, useCluster, useRouter, useTimeRange } from '../../state/context.js';
  import Elections from './components/Elections.svelte';
  import Failovers from './components/Failovers.svelte';
  import Filter from '../../ui/Filter.svelte';
  import Lanes from './components/Lanes.svelte';
  import { timelineWords } from './words.js';

  const actions = useActions();
  const cluster = useCluster();
  const range = useTimeRange();
  const router = useRouter();
  let saving = $state(false);

  const timeline = $derived(timelineOf(cluster.history));
  const span = $derived(range.at(cluster.present.at));
  /** The lanes of a young cluster begin with its first event. */
  const lanesSpan = $derived.by(() => {
    const { events, span: known } = cluster.history;
    const firsts = events.nodes.map((id) => events.of(id).entries.first?.t ?? Infinity);
    const first = Math.min(...firsts, known?.from ?? Infinity, span.to - 10_000);
    return range.fixed ? span : { ...span, from: Math.max(span.from, first) };
  });
  const nodes = $derived(nodesIn(cluster.history, span));
  const chosenKinds = $derived(chosen(router.params.kinds, topics));
  const chosenNodes = $derived(chosen(router.params.of, nodes));
  const elections = $derived(
    timeline.elections.filter(
      ({ t, candidate }) =>
        t >= span.from && t <= span.to && (chosenNodes?.includes(candidate) ?? true),
    ),
  );

  /** null if nothing is selected: shows all. */
  function chosen<T extends string>(param: string | undefined, known: readonly T[]): T[] | null {
    const names = param?.split(',') ?? [];
    const found = known.filter((name) => names.includes(name));
    return found.length === 0 ? null : found;
  }

  const kindNames = (kind: string) => timelineWords.kinds[kind as Topic];
</script>

<header>
  <h1>Timeline</h1>
  <div class="tools">
    <button type="button" class="button" onclick={() => actions.find('time:open')?.run()}>
      Open a recording
    </button>
    <button type="button" class="button" onclick={() => (saving = true)}> Save a recording </button>
  </div>
</header>

<div class="timeline">
  <Lanes {timeline} span={lanesSpan} {nodes} />
  <div class="filters">
    <Filter
      label="Kinds"
      options={topics}
      nameOf={kindNames}
      chosen={chosenKinds}
      choose={(names: string | null) => router.set({ kinds: names })}
    />
    <Filter
      label="Nodes"
      options={nodes}
      chosen={chosenNodes}
      choose={(names: string | null) => router.set({ of: names })}
    />
  </div>
  <div class="columns">
    <div class="timeline">
      <Failovers {timeline} {span} />
      <Elections {elections} />
    </div>
    <EventFeed filter={{ span, nodes: chosenNodes, topics: chosenKinds }} />
  </div>
</div>

{#if saving}
  <SaveRecording onclose={() => (saving = false)} />
{/if}

<style>
  header,
  .tools,
  .filters {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }

  header {
    justify-content: space-between;
    margin-bottom: var(--space-4);
  }

  .timeline,
  .columns {
    align-content: start;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
  }

  @media (min-width: 62rem) {
    .columns {
      grid-template-columns: minmax(0, 5fr) minmax(0, 3fr);
    }
  }
</style>
