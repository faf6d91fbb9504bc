import type { Way } from '../../../history/faults/ways.js';
import { byId } from '../../../history/node-order.js';

/** The groups of nodes between which exactly these links run, in both directions; null if there are no such groups. */
export function sidesOf(links: readonly Way[]): string[][] | null {
  const nodes = [...new Set(links.flatMap(({ from, to }) => [from, to]))].sort(byId);
  const sideOf = (node: string) =>
    nodes.filter((peer) => !links.some(({ from, to }) => from === node && to === peer));
  const sides = [...new Map(nodes.map(sideOf).map((side) => [side.join(), side])).values()];
  return sides.flat().length === nodes.length ? sides : null;
}
