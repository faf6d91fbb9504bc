import { expect, test } from 'vitest';
import { covered } from './label.js';
import { distance } from './layout.js';
import { ringLayout } from './ring-layout.js';

/** What a ring of seven gets of a large screen, a small laptop and a phone. */
const sizes = [
  { width: 970, height: 460 },
  { width: 650, height: 326 },
  { width: 364, height: 396 },
];

/** One to seven nodes, with each size of the separated group. Only the sizes decide the positions. */
const clusters = [1, 2, 3, 4, 5, 6, 7].flatMap((count) => {
  const ids = Array.from({ length: count }, (_, at) => `n${at + 1}`);
  return ids.map((_, apart) => ({ ids, separated: ids.slice(0, apart) }));
});

test.each(sizes)('in $width × $height, nodes touch neither each other nor the edge', (size) => {
  for (const { ids, separated } of clusters) {
    const { nodes, radius } = ringLayout(ids, separated, size);
    const points = [...nodes.values()];
    const gaps = points.flatMap((one, at) =>
      points.slice(at + 1).map((other) => distance(one, other)),
    );
    const margins = points.flatMap(({ x, y }) => [x, y, size.width - x, size.height - y]);
    expect(Math.min(...gaps)).toBeGreaterThan(2 * radius + 12);
    expect(Math.min(...margins)).toBeGreaterThan(radius);
  }
});

test.each(sizes)(
  'in $width × $height, one line separates any two groups and touches no node',
  (size) => {
    for (const { ids, separated } of clusters.filter((cluster) => cluster.separated.length > 0)) {
      const { nodes, radius, divider } = ringLayout(ids, separated, size);
      const gaps = [...nodes].map(([id, { x }]) =>
        separated.includes(id) ? x - divider! : divider! - x,
      );
      expect(Math.min(...gaps)).toBeGreaterThan(radius);
    }
  },
);

test.each([3, 4, 5, 6, 7, 8, 9])('nothing covers one of %i nodes or its caption', (count) => {
  const ids = Array.from({ length: count }, (_, at) => `n${at + 1}`);
  // The least that the page gives the ring on a phone and on a small laptop.
  const phone = { width: 364, height: 158 + count * 34 };
  const laptop = { width: 650, height: Math.max(254, count * 64 - 162) };
  for (const size of [phone, laptop]) {
    for (let apart = 0; apart < count; apart++) {
      const layout = ringLayout(ids, ids.slice(0, apart), size);
      const areas = [...layout.nodes].map(([id, at]) => covered(layout, id, at));
      // A corner of a caption may reach into the room around a node.
      expect(Math.max(...areas), `${apart} apart in ${size.width}`).toBeLessThan(200);
      const points = [...layout.nodes.values()];
      for (const one of points) {
        const gaps = points.filter((other) => other !== one).map((other) => distance(one, other));
        expect(Math.min(...gaps), `${apart} apart in ${size.width}`).toBeGreaterThan(
          2 * layout.radius + (size === phone ? 12 : 0),
        );
        const toLine = (layout.divider ?? Infinity) - one.x;
        if (one.caption !== (toLine > 0 ? 'right' : 'left')) continue;
        expect(Math.abs(toLine), `${apart} apart in ${size.width}`).toBeGreaterThan(
          layout.radius + layout.captionSize.width,
        );
      }
    }
  }
});
