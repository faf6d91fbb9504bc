import { fit } from './fit.js';
import { covered, label } from './label.js';
import { distance, type Layout, type Size } from './layout.js';
import { place } from './place.js';

/** Role, term and commit index. */
const fullCaption: Size = { width: 80, height: 46 };
/** The gap between two nodes in which a message stays clear of both timers, px. */
const nodeGap = 40;
/** The corner of a caption may cover this area without hiding anything, px². */
const harmlessArea = 200;

/** Spreads the nodes over a panel. The `separated` ones are to the right of a line, the others to its left. */
export function ringLayout(
  ids: readonly string[],
  separated: readonly string[],
  panel: Size,
  captionSize = fullCaption,
): Layout {
  return place(ids, separated, panel)
    .map((figure) => label(fit(figure, panel, captionSize)))
    .reduce((best, other) => (crowding(other) < crowding(best) ? other : best));
}

/** About the area that nodes and captions lack, px². It is 0 if all have their space. */
function crowding(layout: Layout): number {
  const diameter = 2 * layout.radius;
  let area = 0;
  for (const [id, at] of layout.nodes) {
    area += Math.max(0, covered(layout, id, at) - harmlessArea);
    for (const other of layout.nodes.values()) {
      if (other !== at) area += diameter * Math.max(0, diameter + nodeGap - distance(at, other));
    }
  }
  return area;
}
