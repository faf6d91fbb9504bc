export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface NodePosition extends Point {
  /** The caption is outside the ring, so that no message within the ring crosses it. */
  readonly caption: 'above' | 'below' | 'left' | 'right';
}

/** All lengths are px. */
export interface Layout extends Size {
  /** The radius of a node. */
  readonly radius: number;
  readonly captionSize: Size;
  /** Clockwise. */
  readonly nodes: ReadonlyMap<string, NodePosition>;
  /** The x of the line between two groups; null without a partition. */
  readonly divider: number | null;
}

/**
 * The layout while the nodes move from one to another. `share` goes from 0 to 1.
 * A node starts at the same relative position in the new panel, so it is never outside, however the size has changed.
 */
export function layoutBetween(from: Layout, to: Layout, share: number): Layout {
  const stretched = (value: number, side: keyof Size) =>
    to.radius +
    ((value - from.radius) * (to[side] - 2 * to.radius)) / (from[side] - 2 * from.radius);
  const isMeasured = Math.min(from.width, from.height) > 2 * from.radius;
  const nodes = [...to.nodes].map(([id, end]) => {
    const old = isMeasured && from.nodes.get(id);
    const start = old ? { x: stretched(old.x, 'width'), y: stretched(old.y, 'height') } : end;
    return [id, { ...end, ...along(start, end, share) }] as const;
  });
  return { ...to, nodes: new Map(nodes) };
}

/** The x of the divider if it separates two nodes; otherwise null. */
export function dividerBetween(
  { nodes, divider }: Layout,
  one: string,
  other: string,
): number | null {
  const [a, b] = [nodes.get(one), nodes.get(other)];
  return a && b && divider !== null && (a.x - divider) * (b.x - divider) < 0 ? divider : null;
}

/** The start and end of the messages from one node to another. Their answers travel beside them. */
export function laneOf({ nodes, radius }: Layout, from: string, to: string): [Point, Point] | null {
  const [a, b] = [nodes.get(from), nodes.get(to)];
  if (!a || !b) return null;
  const length = distance(a, b) || 1;
  const inset = Math.min(0.4, (radius + 20) / length);
  const toRight = ({ x, y }: Point) => ({
    x: x - ((b.y - a.y) / length) * 7,
    y: y + ((b.x - a.x) / length) * 7,
  });
  return [toRight(along(a, b, inset)), toRight(along(a, b, 1 - inset))];
}

export const along = (from: Point, to: Point, share: number): Point => ({
  x: from.x + (to.x - from.x) * share,
  y: from.y + (to.y - from.y) * share,
});

export const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));
