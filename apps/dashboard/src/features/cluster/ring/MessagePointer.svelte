<script lang="ts">
  import type { Pointer } from '../../../embedding.js';
  import PointerLabel from '../components/PointerLabel.svelte';
  import { toneStyle } from '../components/tone.js';
  import { along, distance, type Point } from './layout.js';

  /** A label with a line to a message. It goes where it is farthest from the `obstacles`. */
  const { pointer, at, obstacles }: { pointer: Pointer; at: Point; obstacles: readonly Point[] } =
    $props();

  /** A label is about twice as wide as it is high. */
  const clearance = ({ x, y }: Point) =>
    Math.min(...obstacles.map((other) => Math.hypot((other.x - x) / 2, other.y - y)));

  const label = $derived(
    Array.from({ length: 12 }, (_, step) => (step * Math.PI) / 6)
      .map((angle) => ({
        x: at.x + 102 * Math.cos(angle),
        y: Math.max(16, at.y + 44 * Math.sin(angle)),
      }))
      .reduce((best, point) => (clearance(point) > clearance(best) ? point : best)),
  );
  const tip = $derived(along(at, label, 12 / distance(at, label)));
</script>

<svg aria-hidden="true" style:color={toneStyle(pointer)}>
  <circle data-testid="message-highlight" cx={at.x} cy={at.y} r="14" />
  {#if pointer.label}<path d="M{tip.x} {tip.y} {label.x} {label.y}" />{/if}
</svg>
<div style:left="{label.x}px" style:top="{label.y}px"><PointerLabel {pointer} /></div>

<style>
  svg,
  div {
    position: absolute;
    pointer-events: none;
  }

  svg {
    width: 100%;
    height: 100%;
  }

  circle {
    fill: currentColor;
    opacity: 0.2;
  }

  path {
    stroke: currentColor;
    stroke-width: 1.5;
  }

  div {
    z-index: 1;
    display: flex;
    width: max-content;
    max-width: 7.5rem;
    translate: -50% -50%;
  }
</style>
