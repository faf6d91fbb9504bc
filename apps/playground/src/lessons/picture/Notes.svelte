<script lang="ts">
  import {
    along,
    distance,
    laneOf,
    type Layout,
    type Point,
    positionOf,
    simulatedSprites,
  } from '@quorate/dashboard/cluster-parts';
  import type { MessageInFlight } from '@quorate/dashboard/embedding';
  import { useCluster } from '@quorate/dashboard/parts';
  import { usePlayground } from '../../page/context.js';
  import { startTime } from '../../protocol.js';
  import type { Client, Pointer } from '../lesson.js';
  import ClientNote from './ClientNote.svelte';
  import { colourOfTone } from './colours.js';
  import Label from './Label.svelte';
  import { type Box, boxesAlong, nearestIn, placeNote } from './placing.js';
  import QueueLabel from './QueueLabel.svelte';
  import { queuesOf } from './queues.js';

  interface Props {
    layout: Layout;
    pointers?: readonly Pointer[];
    clients?: readonly Client[];
    isAtStop?: boolean;
    /** The messages that wait for a move, oldest first. */
    waiting?: readonly MessageInFlight[];
    openMessage?: (id: number) => void;
  }

  /** The clients, highlights and labels on the ring, each where it covers nothing. */
  const {
    layout,
    pointers = [],
    clients = [],
    isAtStop = false,
    waiting = [],
    openMessage,
  }: Props = $props();

  const playground = usePlayground();
  const cluster = useCluster();

  const messageRadius = 14;

  let layer: HTMLElement;
  let places = $state.raw<readonly Box[]>([]);

  const nodeRadius = $derived(layout.radius + 7);
  const messages = $derived(
    isAtStop
      ? simulatedSprites(playground.simulation?.messages ?? [], startTime + playground.elapsedMs)
          .map((sprite) => ({ ...sprite, at: positionOf(sprite, layout, true) }))
          .flatMap(({ at, ...sprite }) => (at ? { ...sprite, ...at } : []))
      : [],
  );
  const highlights = $derived(
    pointers.flatMap((pointer) => {
      const at = targetOf(pointer);
      const radius = pointer.kind === 'message' ? messageRadius : nodeRadius;
      return at ? { pointer, at, radius, colour: colourOfTone(pointer.tone) } : [];
    }),
  );
  /** Clients come first, because they need more room. */
  const notes = $derived([
    ...clients.map((client) => ({
      client,
      at: layout.nodes.get(client.node ?? '') ?? { x: 0, y: 0 },
      radius: nodeRadius,
      gap: client.node ? nodeRadius + Math.max(28, layout.width / 9) : 0,
      colour: client.node ? 'var(--ink-soft)' : 'none',
    })),
    ...queuesOf(waiting).flatMap((queue) => {
      const lane = laneOf(layout, queue.newest.from, queue.newest.to);
      // In the sender's half, so that both directions of a link have room.
      return lane
        ? { queue, lane, at: along(...lane, 0.22), radius: 0, gap: 0, colour: 'none' }
        : [];
    }),
    ...highlights
      .filter(({ pointer }) => pointer.label)
      .map((one) => ({ ...one, gap: one.radius + 12 })),
  ]);

  function targetOf(pointer: Pointer): Point | undefined {
    if (pointer.kind === 'entry') return undefined;
    if (pointer.kind !== 'message') return layout.nodes.get(pointer.node);
    return messages.findLast(
      ({ from, to, message: { type } }) =>
        from === pointer.from && to === pointer.to && type === (pointer.type ?? type),
    );
  }

  /** The nodes, their captions, the messages and the line of a partition. */
  function boxesOnRing(): Box[] {
    const { divider, height } = layout;
    const origin = layer.getBoundingClientRect();
    const scale = origin.width / layout.width;
    const captions = [...(layer.parentElement?.querySelectorAll('[data-caption]') ?? [])];
    return [
      ...captions.map((caption) => {
        const { x, y } = caption.getBoundingClientRect();
        const { width, height } = sizeOf(caption);
        const [left, top] = [(x - origin.x) / scale, (y - origin.y) / scale];
        return { x: left + width / 2, y: top + height / 2, width, height };
      }),
      ...[...layout.nodes.values()].map((at) => ({
        ...at,
        width: 2 * nodeRadius,
        height: 2 * nodeRadius,
      })),
      ...messages.map(({ x, y }) => ({ x, y, width: 60, height: 26 })),
      ...(divider === null ? [] : [{ x: divider, y: height / 2, width: 2, height }]),
    ];
  }

  /** In px of the layout, however the page scales the ring. */
  function sizeOf(element: Element | undefined): Pick<Box, 'width' | 'height'> {
    return { width: element?.clientWidth ?? 0, height: element?.clientHeight ?? 0 };
  }

  function pointsOnLinks(): Point[] {
    const nodes = [...layout.nodes.values()];
    return nodes.flatMap((from, position) =>
      nodes
        .slice(position + 1)
        .flatMap((to) => [0.2, 0.35, 0.5, 0.65, 0.8].map((share) => along(from, to, share))),
    );
  }

  // The sizes of captions and notes are known only after they were drawn.
  $effect(() => {
    void cluster.view;
    // The label of a queue belongs on its link.
    const points = waiting.length > 0 ? [] : pointsOnLinks();
    const around = { ...layout, boxes: boxesOnRing(), points };
    const elements = layer.querySelectorAll('.note');
    places = notes.map(({ at, gap }, position) => {
      const place = placeNote(sizeOf(elements[position]), at, gap, around);
      around.boxes.push(place, ...boxesAlong(at, nearestIn(place, at), 8));
      return place;
    });
  });
</script>

<div class="layer" bind:this={layer}>
  <svg aria-hidden="true">
    <marker
      id="request-tip"
      viewBox="0 0 6 6"
      refX="5"
      refY="3"
      markerWidth="6"
      markerHeight="6"
      orient="auto"
    >
      <path d="M0 0 6 3 0 6" fill="var(--ink-soft)" />
    </marker>
    {#each highlights as { pointer, at, radius, colour }, position (position)}
      <circle
        data-testid="{pointer.kind}-highlight"
        cx={at.x}
        cy={at.y}
        r={radius + 3}
        fill={colour}
      />
    {/each}
    {#each notes as note, position (position)}
      {const place = $derived(places[position])}
      {#if place && note.colour !== 'none'}
        {const start = $derived(nearestIn(place, note.at))}
        {const tip = $derived(
          along(note.at, start, note.radius / Math.max(1, distance(note.at, start))),
        )}
        <path
          d="M{start.x} {start.y} {tip.x} {tip.y}"
          stroke={note.colour}
          stroke-width="1.5"
          marker-end={'client' in note ? 'url(#request-tip)' : null}
        />
      {/if}
    {/each}
  </svg>
  {#each notes as note, position (position)}
    <div class="note" style:left="{places[position]?.x}px" style:top="{places[position]?.y}px">
      {#if 'client' in note}
        <ClientNote client={note.client} {isAtStop} />
      {:else if 'queue' in note}
        <QueueLabel queue={note.queue} lane={note.lane} open={openMessage} />
      {:else}
        <Label pointer={note.pointer} />
      {/if}
    </div>
  {/each}
</div>

<style>
  .layer,
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }

  circle {
    opacity: 0.24;
  }

  .note {
    --text-s: clamp(11.5px, 1.1cqi, 14px);

    position: absolute;
    display: flex;
    width: max-content;
    max-width: clamp(116px, 14cqi, 192px);
    translate: -50% -50%;
  }
</style>
