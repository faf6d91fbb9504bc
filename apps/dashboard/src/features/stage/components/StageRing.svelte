<script lang="ts">
  import type { MessageKind } from '../../../history/flights/message-kind.js';
  import { href } from '../../../state/route.js';
  import { electionTimerAt } from '../logic/election-timer.js';
  import { ringIn, type RingPlace } from '../logic/ring-places.js';
  import { linkOf } from '../logic/traffic.js';
  import { useI18n, useRouter } from '../../../state/context.js';
  import type { Stage } from '../state/stage.svelte.js';
  import Canvas from '../../../ui/Canvas.svelte';
  import type { Pen } from '../../../ui/pen.js';
  import { flightNear, paintFlights, type Shown } from './flight-painter.js';
  import { lanesBetween } from './lanes.js';
  import { denseRate, paintFlows, paintTimer } from './stage-painter.js';
  import StageLinks from './StageLinks.svelte';
  import StageNode from './StageNode.svelte';

  interface Props {
    stage: Stage;
    /** Kinds of messages that are hidden. */
    hidden: ReadonlySet<MessageKind>;
    /** Whether messages and timers are animated. */
    moving: boolean;
    /** Describes the ring for screen readers. */
    summary: string;
  }
  const { stage, hidden, moving, summary }: Props = $props();

  const i18n = useI18n();
  const router = useRouter();
  let width = $state(0);
  let height = $state(0);

  const scene = $derived(stage.scene);
  const ids = $derived(scene.view.nodes.map(({ id }) => id).join(' '));
  const ring = $derived(ringIn(ids === '' ? 0 : ids.split(' ').length, { width, height }));
  const { radius } = $derived(ring);
  const places = $derived(
    new Map(
      ids.split(' ').flatMap((id, at): [string, RingPlace][] => {
        const place = ring.places[at];
        return place ? [[id, place]] : [];
      }),
    ),
  );
  const lanes = $derived(lanesBetween(places, radius + 12));

  function shown(): Shown {
    const { time: t, speed, leastMs, cluster } = stage;
    const { flights } = cluster.history;
    const { traffic } = scene;
    return {
      flights: flights.all,
      longestMs: flights.longestMs,
      lanes,
      t,
      speed,
      leastMs,
      hidden,
      isDense: (from, to) => (traffic.get(linkOf(from, to))?.rate ?? 0) * speed > denseRate,
    };
  }

  function draw(pen: Pen): void {
    const { time, speed, cluster } = stage;
    for (const { id, liveness, leads } of scene.view.nodes) {
      const node = cluster.history.nodes.get(id);
      const timer = liveness === 'live' && !leads && node ? electionTimerAt(node, time) : null;
      const place = places.get(id);
      if (timer && place) paintTimer(pen, place, radius + 6, timer, time);
    }
    // Dashes move at the same speed on the screen, whatever the playback speed.
    const moved = moving ? (performance.now() / 25) % 16 : 0;
    paintFlows(pen, scene.traffic.values(), lanes, { speed, moved });
    if (moving) paintFlights(pen, shown());
  }

  function openNearest(event: MouseEvent): void {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    const [x, y] = [event.clientX - box.left, event.clientY - box.top];
    const flight = moving ? flightNear(shown(), x, y) : null;
    if (!flight) return;
    // Messages are drawn above links.
    event.preventDefault();
    router.set({ message: flight.key });
  }

  const address = (changes: Record<string, string>) =>
    href('cluster', null, { ...router.params, ...changes });
</script>

<!-- Moving messages cannot be selected by keyboard. The table lists all of them. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div class="ring" bind:clientWidth={width} bind:clientHeight={height} onclick={openNearest}>
  <div class="canvas"><Canvas {draw} {moving} /></div>
  <svg viewBox="0 0 {width || 1} {height || 1}" role="group" aria-label={i18n.t.stage.ring}>
    <StageLinks
      {scene}
      {places}
      radius={radius + 11}
      {address}
      selected={router.params.between ?? null}
    />
    {#each scene.view.nodes as node (node.id)}
      <StageNode
        {node}
        log={scene.logs.find(({ id }) => id === node.id) ?? null}
        ballot={scene.ballots.find(({ candidate }) => candidate === node.id) ?? null}
        at={places.get(node.id) ?? { x: 0, y: 0, words: 'above' }}
        {radius}
        href={address({ who: node.id })}
        selected={router.params.who === node.id}
      />
    {/each}
  </svg>
  <p class="hidden-text">{summary}</p>
</div>

<style>
  .ring {
    position: relative;
    min-height: 14rem;
  }

  .canvas,
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
</style>
