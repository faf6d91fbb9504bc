import type { NodePosition, Point, Size } from './layout.js';

/** A node's position in radii of the ring. In a partition, `side` is -1 left of the divider and 1 right of it. */
export interface Place extends NodePosition {
  readonly id: string;
  readonly side: -1 | 0 | 1;
}

/** A panel with a higher ratio of width to height is wide. */
const wideAspect = 1.5;
/** The width that two rings need, px: if one of them has captions towards the divider, and if both have. */
const ringsWidth = { one: 540, both: 800 };
/** How far a ring and the ends of a bow are from the divider, and how much further the middle of a bow is. */
const offsets = { ring: 0.5, bow: 0.3, bowDepth: 0.9 };
/** A node that is further from the ring's horizontal axis has its caption above or below. */
const poleY = 0.93;

/** Places the nodes on a ring. Each side of a partition has its own ring, or a bow if the panel is too narrow. */
export function place(ids: readonly string[], separated: readonly string[], panel: Size): Place[] {
  const left = ids.filter((id) => !separated.includes(id));
  const right = ids.filter((id) => separated.includes(id));
  if (left.length === 0 || right.length === 0) return onRing(ids);
  const leastWidth = Math.min(left.length, right.length) > 2 ? ringsWidth.both : ringsWidth.one;
  const figure = panel.width > Math.max(leastWidth, wideAspect * panel.height) ? onOwnRing : onBow;
  return [...figure(left, -1), ...figure(right, 1)];
}

function onRing(ids: readonly string[]): Place[] {
  return onCircle(ids, -Math.PI / 2).map((at) => {
    const [beside, atPole] = [at.x < 0 ? 'left' : 'right', at.y < 0 ? 'above' : 'below'] as const;
    return { ...at, side: 0, caption: Math.abs(at.y) > poleY ? atPole : beside };
  });
}

/** All captions are beside their nodes, so that the ring can use the panel's whole height. */
function onOwnRing(group: readonly string[], side: -1 | 1): Place[] {
  // An odd node points to the divider, and a pair has the same order as on a bow.
  const circle = onCircle(group, group.length % 2 === 0 ? Math.PI : 0);
  const inner = Math.max(...circle.map(({ x }) => x));
  const bottom = Math.max(...circle.map(({ y }) => y)) || 1;
  return circle.map(({ id, x, y }) => {
    const facesDivider = group.length > 2 && x > 0;
    const caption = facesDivider === side < 0 ? 'right' : 'left';
    return { id, x: side * (offsets.ring + inner - x), y: (-side * y) / bottom, side, caption };
  });
}

function onBow(group: readonly string[], side: -1 | 1): Place[] {
  return group.map((id, at) => {
    const y = side * ((2 * at + 1) / group.length - 1);
    const x = side * (offsets.bow + offsets.bowDepth * (1 - y * y));
    return { id, x, y, side, caption: side < 0 ? 'left' : 'right' };
  });
}

/** Clockwise from the angle `axis`. An even number of nodes needs less space with two of them beside the axis. */
function onCircle(ids: readonly string[], axis: number): (Point & { id: string })[] {
  return ids.map((id, at) => {
    const angle = axis + ((2 * at + (ids.length % 2) - 1) * Math.PI) / ids.length;
    return { id, x: Math.cos(angle), y: Math.sin(angle) };
  });
}
