import type { FaultEffect } from '@quorate/contract';

/** The direction of a message. */
export interface LinkDirection {
  readonly from: string;
  readonly to: string;
}

/** A fault for the messages from one node to another. */
export interface LinkRule extends LinkDirection {
  readonly effect: FaultEffect;
}

export const isSameWay = (one: LinkDirection, other: LinkDirection): boolean =>
  one.from === other.from && one.to === other.to;

/** Combines the two directions of a link into one item. */
export function paired(
  ways: readonly LinkDirection[],
): (LinkDirection & { readonly both: boolean })[] {
  const pairs: (LinkDirection & { readonly both: boolean })[] = [];
  for (const way of ways) {
    const back = { from: way.to, to: way.from };
    if (pairs.some((one) => isSameWay(one, way) || (one.both && isSameWay(one, back)))) continue;
    pairs.push({ ...way, both: ways.some((other) => isSameWay(other, back)) });
  }
  return pairs;
}
