import { clamp, type Layout, type NodePosition, type Point, type Size } from './layout.js';

/** What a caption keeps clear around a node, px: its timer, and a line of votes in the caption. */
const nodePadding: Size = { width: 12, height: 24 };
/** What a caption keeps clear for the divider, px. */
const dividerWidth = 12;
/** From the edge of a node to its caption, px. The styles of `RingNode` have the same gaps. */
const captionGap: Point = { x: 12, y: 10 };

/** On a crowded ring, moves each caption to the side where it covers least. */
export function label(fitted: Layout): Layout {
  const nodes = new Map(fitted.nodes);
  const layout = { ...fitted, nodes };
  // Two passes, because a caption that moves can free a side for an earlier one.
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
  const disc = { width: 2 * radius + nodePadding.width, height: 2 * radius + nodePadding.height };
  let area =
    captionSize.width * captionSize.height - shared({ x: width / 2, y: height / 2 }, layout);
  if (divider !== null) area += shared({ ...caption, x: divider }, { width: dividerWidth, height });
  for (const [otherId, other] of nodes) {
    if (otherId === id) continue;
    area += shared(other, disc) + shared(captionMiddle(other, layout), captionSize);
  }
  return area;
}

function captionMiddle({ x, y, caption }: NodePosition, { radius, captionSize }: Layout): Point {
  const dx = radius + captionGap.x + captionSize.width / 2;
  const dy = radius + captionGap.y + captionSize.height / 2;
  return {
    above: { x, y: y - dy },
    below: { x, y: y + dy },
    left: { x: x - dx, y },
    right: { x: x + dx, y },
  }[caption];
}
