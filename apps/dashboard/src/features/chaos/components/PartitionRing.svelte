<script lang="ts">
  import { draftOf, noDraft, sideOf } from '../logic/draft.js';
  import { endsOf, reachability } from '../../../history/faults/reachability.js';
  import { cutOff, type Stroke } from '../logic/ring-cut.js';
  import { between, type Point, ringLayout } from '../../../ui/ring-layout.js';
  import { useCluster, useI18n, useRouter } from '../../../state/context.js';
  import PartitionNode from './PartitionNode.svelte';

  /** The nodes in a ring. Draw a line across the ring, or click nodes, to separate them. */
  const cluster = useCluster();
  const i18n = useI18n();
  const router = useRouter();
  const t = $derived(i18n.t.chaos);

  /** From the middle to the edges of the picture, and to the nodes. */
  const half = 150;
  const radius = 112;

  const ends = $derived(endsOf(cluster.view));
  const points = $derived(ringLayout(ends.length, radius));
  const places = $derived(ends.map((id, at) => ({ id, at: points[at] ?? { x: 0, y: 0 } })));
  /** No higher than the nodes need. */
  const height = $derived(half + 38 + Math.max(0, ...points.map(({ y }) => y)));
  const links = $derived(reachability(cluster.view));
  const draft = $derived(draftOf(router.params, cluster.view));
  let stroke = $state.raw<Stroke | null>(null);
  let ring: HTMLDivElement;

  /** The nodes on the other side: of the line while it is drawn, else those selected. */
  const apart = $derived((stroke && cutOff(stroke, places)) ?? sideOf(router.params, ends));
  const touched = $derived(
    new Set(
      stroke
        ? links.filter(({ from, to }) => apart.includes(from) !== apart.includes(to)).map(nameOf)
        : (draft?.rules.map(nameOf) ?? []),
    ),
  );

  function nameOf({ from, to }: { from: string; to: string }): string {
    return `${from}>${to}`;
  }

  function choose(side: readonly string[]): void {
    router.set({ ...noDraft, side: side.length > 0 ? side.join(',') : null });
  }

  function toggle(id: string): void {
    choose(apart.includes(id) ? apart.filter((one) => one !== id) : [...apart, id]);
  }

  function pointOf({ clientX, clientY }: PointerEvent): Point {
    const { left, top, width } = ring.getBoundingClientRect();
    const scale = (2 * half) / width;
    return { x: (clientX - left) * scale - half, y: (clientY - top) * scale - half };
  }

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0 || (event.target as Element).closest('button')) return;
    ring.setPointerCapture(event.pointerId);
    const at = pointOf(event);
    stroke = { from: at, to: at };
  }

  function onpointermove(event: PointerEvent): void {
    if (stroke) stroke = { from: stroke.from, to: pointOf(event) };
  }

  function onpointerup(): void {
    const side = stroke && cutOff(stroke, places);
    stroke = null;
    if (side) choose(side);
  }

  /** The two directions of a link are drawn side by side. */
  function lineOf(from: string, to: string) {
    const [a, b] = [from, to].map((id) => places.find((place) => place.id === id)?.at);
    const [start, end] = between(a ?? { x: 0, y: 0 }, b ?? { x: 0, y: 0 }, 27);
    const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
    const aside = { x: (-(end.y - start.y) / length) * 3, y: ((end.x - start.x) / length) * 3 };
    return {
      x1: start.x + aside.x,
      y1: start.y + aside.y,
      x2: end.x + aside.x,
      y2: end.y + aside.y,
    };
  }
</script>

<div
  class={['ring', { drawing: stroke !== null }]}
  bind:this={ring}
  style:aspect-ratio="{2 * half} / {height}"
  role="group"
  aria-label={t.partition.ring}
  {onpointerdown}
  {onpointermove}
  {onpointerup}
  onpointercancel={() => (stroke = null)}
  data-testid="partition-ring"
>
  <svg viewBox="{-half} {-half} {2 * half} {height}" aria-hidden="true">
    {#each links as { from, to, passage } (`${from}>${to}`)}
      <line
        class={[passage, { touched: touched.has(nameOf({ from, to })) }]}
        {...lineOf(from, to)}
      />
    {/each}
    {#if stroke}
      <line
        class="stroke"
        x1={stroke.from.x}
        y1={stroke.from.y}
        x2={stroke.to.x}
        y2={stroke.to.y}
      />
    {/if}
  </svg>
  {#each places as { id, at } (id)}
    <PartitionNode
      {id}
      left="{((at.x + half) / (2 * half)) * 100}%"
      top="{((at.y + half) / height) * 100}%"
      side={apart.length === 0 ? null : apart.includes(id) ? 'B' : 'A'}
      toggle={() => toggle(id)}
    />
  {/each}
</div>

<style>
  .ring {
    position: relative;
    width: 100%;
    max-width: 20rem;
    margin: 0 auto;
    cursor: crosshair;
    touch-action: none;
    user-select: none;
  }

  svg {
    display: block;
    width: 100%;
    height: 100%;
  }

  line {
    stroke: var(--control-line);
    stroke-width: 1.25;
  }

  line:is(.delayed, .lossy, .flapping, .disconnected) {
    stroke: var(--warn);
    stroke-dasharray: 5 4;
  }

  line.cut {
    stroke: var(--crit);
    stroke-dasharray: 1.5 6;
    stroke-width: 2;
    stroke-linecap: round;
  }

  line.down {
    stroke: var(--line);
  }

  line.touched {
    stroke: var(--crit);
    stroke-width: 2;
    stroke-dasharray: 6 5;
  }

  line.stroke {
    stroke: var(--ink);
    stroke-width: 2.5;
    stroke-dasharray: none;
    stroke-linecap: round;
  }
</style>
