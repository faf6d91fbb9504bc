import type { NodePosition, Point, Size } from './layout.js';

/** A node's position in radii of the ring. In a partition, `side` is -1 left of the divider and 1 right of it. */
export interface Place extends NodePosition {
  readonly id: string;
  readonly side: -1 | 0 | 1;
}

/** A panel with a higher ratio of width to height is wide. */
const wideAspect = 2.2;
/** How far each group moves away from the divider. */
const groupOffset = 0.3;
/** How far the ring of one group is from the divider. */
const ownRingOffset = 0.6;
/** How much further from the divider the middle of a bow is than its ends. */
const bowDepth = 0.9;
/** A node that is further from the ring's horizontal axis is at its top or bottom. */
const poleY = 0.93;

/** Places the nodes on each figure that may suit the panel. The clearest figure comes first. */
export function place(
  ids: readonly string[],
  separated: readonly string[],
  panel: Size,
): Place[][] {
  const left = ids.filter((id) => !separated.includes(id));
  const right = ids.filter((id) => separated.includes(id));
  if (left.length === 0 || right.length === 0) return [onRing(ids)];
  const compact = [onSplitRing(left, right), [...onBow(left, -1), ...onBow(right, 1)]];
  const isWide = panel.width > wideAspect * panel.height;
  return isWide ? [[...onOwnRing(left, -1), ...onOwnRing(right, 1)], ...compact] : compact;
}

function onRing(ids: readonly string[]): Place[] {
  // An even number of nodes needs less height with two of them at the top.
  const start = -Math.PI / 2 - (ids.length % 2 === 0 ? Math.PI / ids.length : 0);
  return onCircle(ids, start).map((at) => ({ ...at, side: 0, caption: captionSide(at, 0) }));
}

/** All captions are beside their nodes, so that the ring can use the panel's whole height. */
function onOwnRing(group: readonly string[], side: -1 | 1): Place[] {
  // A ring that is symmetric about its horizontal axis, with its odd node towards the divider.
  const circle = onCircle(group, group.length % 2 === 0 ? Math.PI / group.length : 0);
  const inner = Math.max(...circle.map(({ x }) => x));
  const bottom = Math.max(...circle.map(({ y }) => y)) || 1;
  return circle.map(({ id, x, y }) => {
    const facesDivider = group.length > 2 && x > 0;
    const caption = facesDivider === side < 0 ? 'right' : 'left';
    return { id, x: side * (ownRingOffset + inner - x), y: (-side * y) / bottom, side, caption };
  });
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
