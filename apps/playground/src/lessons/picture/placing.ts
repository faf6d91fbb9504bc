import { along, clamp, distance, type Point } from '@quorate/dashboard/cluster-parts';

/** A rectangle around its middle, px. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export interface Surroundings {
  readonly width: number;
  readonly height: number;
  /** Must stay visible. */
  readonly boxes: readonly Box[];
  /** Points on the links, which are covered only if there is no other room. */
  readonly points: readonly Point[];
}

/** Distance between the places that are tried, px. */
const grid = 6;
/** The least room around a note, px. */
const margin = 3;

/**
 * The free place for a note that is nearest to `gap` px away from its target. Without a free one, the place where it
 * covers least.
 */
export function placeNote(
  { width, height }: Pick<Box, 'width' | 'height'>,
  target: Point,
  gap: number,
  around: Surroundings,
): Box {
  const others = around.boxes.filter((box) => !contains(box, target));
  let best = { box: { ...target, width, height }, cost: Infinity };
  for (let y = height / 2 + margin; y <= around.height - height / 2 - margin; y += grid) {
    for (let x = width / 2 + margin; x <= around.width - width / 2 - margin; x += grid) {
      const box = { x, y, width, height };
      const end = nearestIn(box, target);
      // A place that faces the target squarely is better than others at the same gap.
      let cost = Math.abs(distance(end, target) - gap) + distance(box, target) / 10;
      if (cost >= best.cost) continue;
      for (const other of around.boxes) cost += 10 * overlap(box, other);
      for (const point of around.points) if (contains(box, point)) cost += 8;
      for (const share of [0.2, 0.35, 0.5, 0.65, 0.8, 0.95]) {
        const onLine = along(target, end, share);
        if (others.some((other) => contains(other, onLine))) cost += 40;
      }
      if (cost < best.cost) best = { box, cost };
    }
  }
  return best.box;
}

export const nearestIn = ({ x, y, width, height }: Box, to: Point): Point => ({
  x: clamp(to.x, x - width / 2, x + width / 2),
  y: clamp(to.y, y - height / 2, y + height / 2),
});

/** Small boxes that protect a line from later notes. */
export function boxesAlong(from: Point, to: Point, count: number): Box[] {
  return Array.from({ length: count }, (_, step) => ({
    ...along(from, to, step / count),
    width: 4,
    height: 4,
  }));
}

function contains(box: Box, { x, y }: Point): boolean {
  return Math.abs(box.x - x) <= box.width / 2 && Math.abs(box.y - y) <= box.height / 2;
}

function overlap(a: Box, b: Box): number {
  const width = (a.width + b.width) / 2 + margin - Math.abs(a.x - b.x);
  const height = (a.height + b.height) / 2 + margin - Math.abs(a.y - b.y);
  return Math.max(0, width) * Math.max(0, height);
}
