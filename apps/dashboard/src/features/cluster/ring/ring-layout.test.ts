import { expect, test } from 'vitest';
import { covered } from './label.js';
import { distance, type Layout, layoutBetween } from './layout.js';
import { ringLayout } from './ring-layout.js';

/** What a ring of seven gets of a large screen, a small laptop and a phone. */
const sizes = [
  { width: 970, height: 460 },
  { width: 650, height: 326 },
  { width: 364, height: 396 },
];

const idsOf = (count: number) => Array.from({ length: count }, (_, at) => `n${at + 1}`);

/** One to seven nodes, with each size of the separated group. Only the sizes decide the positions. */
const clusters = [1, 2, 3, 4, 5, 6, 7].flatMap((count) => {
  const ids = idsOf(count);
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
  const ids = idsOf(count);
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

/** The panel that the page gives the ring in each window. `heights` are the least for three to seven nodes. */
const panels = [
  { window: '1536 × 730', width: 1058, heights: [239, 229, 229, 254, 286] },
  { window: '1366 × 640', width: 922, heights: [220, 189, 224, 272, 320] },
  { window: '1280 × 720', width: 861, heights: [229, 229, 229, 254, 286] },
  { window: '1024 × 690', width: 642, heights: [229, 229, 229, 254, 286] },
  { window: '390 × 844', width: 364, heights: [228, 262, 296, 330, 364] },
];
const widePanels = panels.slice(0, 3);

/** Each cluster of three to seven nodes in a panel, whole and with each size of the separated group. */
const layoutsIn = ({ width, heights }: (typeof panels)[number]) =>
  heights.flatMap((height, at) => {
    const ids = idsOf(at + 3);
    return ids.map((_, apart) => ({
      name: `${apart} of ${ids.length} apart`,
      layout: ringLayout(ids, ids.slice(0, apart), { width, height }),
    }));
  });

/** The least distance between the edges of two nodes. */
function leastGap({ nodes, radius }: Layout): number {
  const points = [...nodes.values()];
  const distances = points.flatMap((one, at) =>
    points.slice(at + 1).map((other) => distance(one, other)),
  );
  return Math.min(...distances) - 2 * radius;
}

test.each(panels)(
  'in a window of $window, nodes, captions and the divider keep clear of each other',
  (panel) => {
    for (const { name, layout } of layoutsIn(panel)) {
      expect(leastGap(layout), name).toBeGreaterThan(20);
      for (const [id, at] of layout.nodes) {
        expect(covered(layout, id, at), name).toBeLessThan(200);
        expect(Math.abs((layout.divider ?? Infinity) - at.x), name).toBeGreaterThan(
          layout.radius + 4,
        );
      }
    }
  },
);

test.each(widePanels)(
  'in a window of $window, up to five nodes of a partition are at least 60 px apart',
  (panel) => {
    for (const { name, layout } of layoutsIn(panel)) {
      if (layout.divider === null || layout.nodes.size > 5) continue;
      expect(leastGap(layout), name).toBeGreaterThanOrEqual(60);
    }
  },
);

test.each(widePanels)(
  'in a window of $window, five or more nodes use over a third of the width',
  (panel) => {
    for (const { name, layout } of layoutsIn(panel)) {
      const xs = [...layout.nodes.values()].map(({ x }) => x);
      if (xs.length < 5) continue;
      expect(Math.max(...xs) - Math.min(...xs), name).toBeGreaterThan(panel.width / 3);
    }
  },
);

test('in a wide panel, each side of a partition has its own ring, with the captions outside it', () => {
  const { nodes } = ringLayout(idsOf(6), ['n4', 'n5', 'n6'], { width: 922, height: 272 });
  const captions = [...nodes.values()].sort((a, b) => a.x - b.x).map(({ caption }) => caption);
  expect(captions).toEqual(['left', 'left', 'right', 'left', 'right', 'right']);
});

test.each([
  { width: 0, height: 0 },
  { width: 922, height: 700 },
  { width: 1500, height: 176 },
])('nodes that move from a panel of $width × $height stay inside the new panel', (size) => {
  const from = ringLayout(idsOf(3), [], size);
  const to = ringLayout(idsOf(4), [], { width: 642, height: 189 });
  for (const share of [0, 0.5, 1]) {
    const points = [...layoutBetween(from, to, share).nodes.values()];
    const margins = points.flatMap(({ x, y }) => [x, y, to.width - x, to.height - y]);
    expect(Math.min(...margins)).toBeGreaterThanOrEqual(to.radius);
  }
});

test('nodes glide at a join, also if the panel gets lower', () => {
  const from = ringLayout(idsOf(3), [], { width: 922, height: 258 });
  const to = ringLayout(idsOf(4), [], { width: 922, height: 251 });
  const n1At = (share: number) => layoutBetween(from, to, share).nodes.get('n1')!;
  expect(distance(n1At(0), from.nodes.get('n1')!)).toBeLessThan(5);
  expect(distance(n1At(0.5), n1At(1))).toBeGreaterThan(50);
  expect(distance(n1At(1), to.nodes.get('n1')!)).toBeCloseTo(0);
});

test('in a panel of any size, no node of a partition touches another node or the divider', () => {
  for (const count of [3, 4, 5]) {
    for (let width = 360; width <= 1400; width += 30) {
      for (let height = 200; height <= 700; height += 50) {
        const layout = ringLayout(idsOf(count), idsOf(Math.floor(count / 2)), { width, height });
        const toDivider = [...layout.nodes.values()].map(({ x }) => Math.abs(x - layout.divider!));
        const name = `${count} in ${width} × ${height}`;
        expect(leastGap(layout), name).toBeGreaterThan(12);
        expect(Math.min(...toDivider), name).toBeGreaterThan(layout.radius);
      }
    }
  }
});
