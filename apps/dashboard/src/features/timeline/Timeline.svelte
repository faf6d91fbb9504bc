<script lang="ts">
  import SaveRecording from '../playback/SaveRecording.svelte';
  import { happeningsOf, kinds, type Kind } from '../../history/timeline/happenings.js';
  import { timelineOf } from '../../history/timeline/timeline.js';
  import { useActions, useCluster, useI18n, useRouter, useTimeRange } from '../../state/context.js';
  import Elections from './components/Elections.svelte';
  import Failovers from './components/Failovers.svelte';
  import Filter from '../../ui/Filter.svelte';
  import Happenings from './components/Happenings.svelte';
  import Lanes from './components/Lanes.svelte';

  const actions = useActions();
  const cluster = useCluster();
  const i18n = useI18n();
  const range = useTimeRange();
  const router = useRouter();
  const words = $derived(i18n.t.timeline);
  let saving = $state(false);

  const timeline = $derived(timelineOf(cluster.history));
  const span = $derived(range.at(cluster.present.at));
  const nodes = $derived(cluster.history.ids);
  const chosenKinds = $derived(chosen(router.params.kinds, kinds));
  const chosenNodes = $derived(chosen(router.params.of, nodes));
  const happenings = $derived(
    happeningsOf(timeline, { kinds: chosenKinds, nodes: chosenNodes, span }),
  );
  const elections = $derived(
    happenings.flatMap((one) => (one.kind === 'election' ? [one.election] : [])),
  );
  const others = $derived(happenings.filter((one) => one.kind !== 'election'));

  /** null if nothing is selected: shows all. */
  function chosen<T extends string>(param: string | undefined, known: readonly T[]): T[] | null {
    const names = param?.split(',') ?? [];
    const found = known.filter((name) => names.includes(name));
    return found.length === 0 ? null : found;
  }

  const kindNames = (kind: string) => words.kinds[kind as Kind];
</script>

<header>
  <h1>{i18n.t.shell.pages.timeline}</h1>
  <div class="tools">
    <button type="button" class="button" onclick={() => actions.find('time:open')?.run()}>
      {i18n.t.time.actions.open}
    </button>
    <button type="button" class="button" onclick={() => (saving = true)}>
      {i18n.t.time.recording.export}
    </button>
  </div>
</header>

<div class="timeline">
  <Lanes {timeline} {span} {nodes} />
  <div class="filters">
    <Filter
      label={words.filterKinds}
      options={kinds}
      nameOf={kindNames}
      chosen={chosenKinds}
      choose={(names: string | null) => router.set({ kinds: names })}
    />
    <Filter
      label={words.filterNodes}
      options={nodes}
      chosen={chosenNodes}
      choose={(names: string | null) => router.set({ of: names })}
    />
  </div>
  <Failovers {timeline} {span} />
  <Elections {elections} />
  <Happenings happenings={others} now={span.to} />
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

  .timeline {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
  }
</style>
