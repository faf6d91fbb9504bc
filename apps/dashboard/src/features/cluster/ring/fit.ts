import { clamp, type Layout, type Size } from './layout.js';
import type { Place } from './place.js';

/** A flatter ellipse no longer looks like a ring. */
const maxAspect = 4;
/** The radius of a node, px. */
const radii = { min: 17, max: 36 };
/** The share of the panel's width that the nodes can use beside their captions. */
const usableWidth = 0.7;
/** Nodes have the size of those in a cluster of five, and get smaller in a larger one. */
const leastRadiiAcross = 11;
/** From the edge of a node to the edge of the panel, px: without a caption, and in addition to a caption's size. */
const padding = { bare: 20, captioned: 18 };
/** The space for captions left and right of the figure: a share of the panel's width, within limits in px. */
const sideSpace = { share: 0.26, min: 96, max: 210 };

/** Stretches the figure over the part of the panel that the captions leave free. */
export function fit(places: readonly Place[], panel: Size, captionSize: Size): Layout {
  const { width, height } = panel;
  const radius = radiusOf(places.length, panel);
  const margin = (side: Place['caption']) =>
    radius +
    (places.some(({ caption }) => caption === side)
      ? captionSize.height + padding.captioned
      : padding.bare);
  const beside = clamp(width * sideSpace.share, sideSpace.min, sideSpace.max);
  const outer = radius + (captionSize.width > 0 ? beside : padding.bare);
  // Nodes and captions beside the divider need their space at any scale.
  const inner = (side: Place['side'], facing: Place['caption']) =>
    places.some((at) => at.side === side && at.caption === facing)
      ? captionSize.width + padding.captioned
      : radius / 2;
  const divider = dividerOf(places);
  const [innerLeft, innerRight] =
    divider === null ? [0, 0] : [inner(-1, 'right'), inner(1, 'left')];
  const free = {
    width: Math.max(0, width - 2 * outer - innerLeft - innerRight),
    height: Math.max(0, height - margin('above') - margin('below')),
  };
  const [xs, ys] = [extent(places.map(({ x }) => x)), extent(places.map(({ y }) => y))];
  const scaleY = free.height / ys.length;
  const scaleX = Math.min(free.width / xs.length, scaleY * maxAspect);
  const toX = (x: number) => (width + innerLeft - innerRight) / 2 + (x - xs.middle) * scaleX;
  const toY = (y: number) => margin('above') + free.height / 2 + (y - ys.middle) * scaleY;
  const nodes = new Map(
    places.map(({ id, x, y, side, caption }) => {
      const shift = side * (side < 0 ? innerLeft : innerRight);
      return [id, { x: toX(x) + shift, y: toY(y), caption }];
    }),
  );
  return { ...panel, radius, captionSize, nodes, divider: divider === null ? null : toX(divider) };
}

function radiusOf(count: number, { width, height }: Size): number {
  const radiiAcross = count > 5 ? 2 * (count + 1) : leastRadiiAcross;
  return clamp(Math.min(width * usableWidth, height) / radiiAcross, radii.min, radii.max);
}

function dividerOf(places: readonly Place[]): number | null {
  const xsOn = (side: Place['side']) => places.filter((at) => at.side === side).map(({ x }) => x);
  return xsOn(1).length > 0 ? (Math.max(...xsOn(-1)) + Math.min(...xsOn(1))) / 2 : null;
}

function extent(values: readonly number[]): { middle: number; length: number } {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  // One or two nodes have no extent in one direction.
  return { middle: (min + max) / 2, length: Math.max(1, max - min) };
}
