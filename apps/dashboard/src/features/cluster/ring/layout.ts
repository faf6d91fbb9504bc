export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface NodePosition extends Point {
  /** The caption is outside the ring, so that no message crosses it. */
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

/** A wider ellipse brings the nodes at its ends too near to each other. */
const maxAspect = 1.9;
/** How far each group moves away from the divider, in radii of the ring. */
const groupOffset = 0.3;
/** Where it is narrow, a larger group leaves no room for captions inside. Then each group stands on a bow. */
const mostOnRing = 3;
/** Role, term and commit index. */
const fullCaption: Size = { width: 80, height: 46 };

/** Spreads the nodes over an ellipse. The `separated` ones are to the right of a line, the others to its left. */
export function ringLayout(
  ids: readonly string[],
  separated: readonly string[],
  size: Size,
  captionSize = fullCaption,
): Layout {
  const { width, height } = size;
  const left = ids.filter((id) => !separated.includes(id));
  const right = ids.filter((id) => separated.includes(id));
  const isSplit = left.length > 0 && right.length > 0;
  const isNarrow = width < 1.25 * height;
  const step = (2 * Math.PI) / ids.length;
  // An even number of nodes needs less height with two of them at the top.
  const top = -Math.PI / 2 - (ids.length % 2 === 0 ? step / 2 : 0);
  const start = isSplit ? Math.PI - ((left.length - 1) * step) / 2 : top;
  const points = [...left, ...right].map((id, at) => {
    const offset = !isSplit ? 0 : at < left.length ? -groupOffset : groupOffset;
    if (isSplit && isNarrow && Math.max(left.length, right.length) > mostOnRing) {
      const group = offset < 0 ? left : right;
      const y = Math.sign(offset) * ((2 * group.indexOf(id) + 1) / group.length - 1);
      return {
        id,
        x: offset * (4 - 3 * y * y),
        y,
        caption: offset < 0 ? 'left' : 'right',
      } as const;
    }
    const [x, y] = [Math.cos(start + at * step), Math.sin(start + at * step)];
    return { id, x: x + offset, y, caption: captionSide({ x, y }, offset) };
  });

  const radius = clamp(
    Math.min(width * 0.7, height) / (ids.length > 5 ? 2 * ids.length + 2 : 11),
    17,
    36,
  );
  const margin = (side: NodePosition['caption']) =>
    radius + (points.some(({ caption }) => caption === side) ? captionSize.height + 18 : 20);
  const free = {
    width: Math.max(
      0,
      width - 2 * (radius + (captionSize.width > 0 ? clamp(width * 0.26, 96, 210) : 20)),
    ),
    height: Math.max(0, height - margin('above') - margin('below')),
  };
  const [xs, ys] = [extent(points.map(({ x }) => x)), extent(points.map(({ y }) => y))];
  const scaleY = free.height / ys.length;
  const scaleX = Math.min(free.width / xs.length, scaleY * maxAspect);
  const toX = (x: number) => width / 2 + (x - xs.middle) * scaleX;
  const toY = (y: number) => margin('above') + free.height / 2 + (y - ys.middle) * scaleY;
  const nextToDivider = points.slice(left.length - 1, left.length + 1).map(({ x }) => x);
  const nodes = new Map(
    points.map(({ id, x, y, caption }) => [id, { x: toX(x), y: toY(y), caption }]),
  );
  const layout = {
    ...size,
    radius,
    captionSize,
    nodes,
    divider: isSplit ? toX(extent(nextToDivider).middle) : null,
  };
  // On a crowded ring, a caption moves to the side where it covers least.
  for (const [id, at] of [...nodes, ...nodes]) {
    const cost = (caption: NodePosition['caption']) => covered(layout, id, { ...at, caption });
    const sides = [at.caption, 'left', 'right', 'above', 'below'] as const;
    nodes.set(id, { ...at, caption: sides.reduce((a, b) => (cost(b) < cost(a) ? b : a)) });
  }
  return layout;
}

/** The area of a caption that is outside the layout, or on other nodes and their captions. */
export function covered(layout: Layout, id: string, at: NodePosition): number {
  const { width, height, radius, captionSize, nodes, divider } = layout;
  const caption = captionMiddle(at, layout);
  const shared = (middle: Point, size: Size) => {
    const length = (axis: 'x' | 'y', side: keyof Size) => {
      const reach = (size[side] + captionSize[side]) / 2 - Math.abs(middle[axis] - caption[axis]);
      return clamp(Math.round(reach), 0, Math.min(size[side], captionSize[side]));
    };
    return length('x', 'width') * length('y', 'height');
  };
  // With room for its timer, and for a line of votes in the caption.
  const disc = { width: 2 * radius + 12, height: 2 * radius + 24 };
  let area =
    captionSize.width * captionSize.height - shared({ x: width / 2, y: height / 2 }, layout);
  if (divider !== null) area += shared({ x: divider, y: caption.y }, { width: 12, height });
  for (const [otherId, other] of nodes) {
    if (otherId === id) continue;
    area += shared(other, disc) + shared(captionMiddle(other, layout), captionSize);
  }
  return area;
}

function captionMiddle({ x, y, caption }: NodePosition, { radius, captionSize }: Layout): Point {
  const [dx, dy] = [radius + 12 + captionSize.width / 2, radius + 10 + captionSize.height / 2];
  return {
    above: { x, y: y - dy },
    below: { x, y: y + dy },
    left: { x: x - dx, y },
    right: { x: x + dx, y },
  }[caption];
}

function captionSide({ x, y }: Point, offset: number): NodePosition['caption'] {
  const facesDivider = x * offset < 0;
  if (Math.abs(y) > 0.93 || facesDivider) return y < 0 ? 'above' : 'below';
  return x < 0 ? 'left' : 'right';
}

function extent(values: readonly number[]): { middle: number; length: number } {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  // One or two nodes have no extent in one direction.
  return { middle: (min + max) / 2, length: Math.max(1, max - min) };
}

/** The layout while the nodes move from one to another. `share` goes from 0 to 1. */
export function layoutBetween(from: Layout, to: Layout, share: number): Layout {
  const nodes = [...to.nodes].map(
    ([id, end]) => [id, { ...end, ...along(from.nodes.get(id) ?? end, end, share) }] as const,
  );
  return { ...to, nodes: new Map(nodes) };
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
