import type { NodePosition, Point, Size } from './layout.js';

/** A node's position in radii of the ring. In a partition, `side` is -1 left of the divider and 1 right of it. */
export interface Place extends NodePosition {
  readonly id: string;
  readonly side: -1 | 0 | 1;
}

/** A panel with a lower ratio of width to height is narrow. */
const narrowAspect = 1.25;
/** In a narrow panel, a larger group leaves no space for captions inside the ring. */
const mostOnNarrowRing = 3;
/** How far each group moves away from the divider. */
const groupOffset = 0.3;
/** How much further from the divider the middle of a bow is than its ends. */
const bowDepth = 0.9;
/** A node that is further from the ring's horizontal axis is at its top or bottom. */
const poleY = 0.93;

/** Chooses the figure that suits the panel's shape, and places the nodes on it. */
export function place(ids: readonly string[], separated: readonly string[], panel: Size): Place[] {
  const left = ids.filter((id) => !separated.includes(id));
  const right = ids.filter((id) => separated.includes(id));
  if (left.length === 0 || right.length === 0) return onRing(ids);
  const isNarrow = panel.width < narrowAspect * panel.height;
  if (isNarrow && Math.max(left.length, right.length) > mostOnNarrowRing) {
    return [...onBow(left, -1), ...onBow(right, 1)];
  }
  return onSplitRing(left, right);
}

function onRing(ids: readonly string[]): Place[] {
  // An even number of nodes needs less height with two of them at the top.
  const start = -Math.PI / 2 - (ids.length % 2 === 0 ? Math.PI / ids.length : 0);
  return onCircle(ids, start).map((at) => ({ ...at, side: 0, caption: captionSide(at, 0) }));
}

function onSplitRing(left: readonly string[], right: readonly string[]): Place[] {
  const ids = [...left, ...right];
  const start = Math.PI - ((left.length - 1) * Math.PI) / ids.length;
  return onCircle(ids, start).map((at) => {
    const side = left.includes(at.id) ? -1 : 1;
    return { ...at, x: at.x + side * groupOffset, side, caption: captionSide(at, side) };
  });
}

function onBow(group: readonly string[], side: -1 | 1): Place[] {
  return group.map((id, at) => {
    const y = side * ((2 * at + 1) / group.length - 1);
    const x = side * (groupOffset + bowDepth * (1 - y * y));
    return { id, x, y, side, caption: side < 0 ? 'left' : 'right' };
  });
}

/** Clockwise from the angle `start`. */
function onCircle(ids: readonly string[], start: number): (Point & { id: string })[] {
  return ids.map((id, at) => {
    const angle = start + at * ((2 * Math.PI) / ids.length);
    return { id, x: Math.cos(angle), y: Math.sin(angle) };
  });
}

function captionSide({ x, y }: Point, side: Place['side']): Place['caption'] {
  const facesDivider = x * side < 0;
  if (Math.abs(y) > poleY || facesDivider) return y < 0 ? 'above' : 'below';
  return x < 0 ? 'left' : 'right';
}
