import { isPositive } from '../../../history/flights/message-kind.js';
import type { Pen } from '../../../ui/pen.js';
import type { Point } from './layout.js';
import { halfHeight, halfWidthOf } from './painter.js';
import type { Sprite } from './sprites.js';

type Labelled = Sprite & Point & { readonly label: string | null };

const isFailure = ({ message, isLost }: Sprite) => isLost || isPositive(message) === false;

/**
 * Removes the labels that would cover others. Rejections get space first, and then the newest messages.
 * The result is in painting order: a dot is below the labels, unless it is a rejection or a loss.
 */
export function withoutOverlaps(pen: Pen, oldestFirst: readonly Labelled[]): Labelled[] {
  const byPriority = oldestFirst.toSorted((a, b) => +isFailure(a) - +isFailure(b)).reverse();
  const kept: (Labelled & { halfWidth: number })[] = [];
  const dots: Labelled[] = [];
  for (const one of byPriority) {
    const halfWidth = halfWidthOf(pen, one.label ?? '');
    const isCovered = kept.some(
      ({ x, y, halfWidth: other }) =>
        Math.abs(y - one.y) < 2 * halfHeight && Math.abs(x - one.x) < halfWidth + other,
    );
    if (one.isLost || isCovered) dots.push({ ...one, label: null });
    else kept.push({ ...one, halfWidth });
  }
  return [...dots.filter((one) => !isFailure(one)), ...kept, ...dots.filter(isFailure)];
}
