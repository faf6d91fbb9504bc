import type { Span } from '../../../history/recording/kept-record.js';

/** The screen time of a wait, however long it was. That of a message is 1. */
const waitWeight = 0.15;

/**
 * Maps the progress of a step, 0 to 1, to a time in its span. A message takes less than a millisecond, and a timeout
 * or a disk write much longer, so at an even pace no message would be visible.
 */
export function paced({ from, to }: Span, messages: readonly Span[]): (progress: number) => number {
  const inside = messages.flatMap((one) => [one.from, one.to]).filter((t) => t > from && t < to);
  const cuts = [...new Set([from, ...inside])].sort((one, other) => one - other);
  const parts = cuts.map((start, at) => {
    const length = (cuts[at + 1] ?? to) - start;
    const shares = messages
      .filter((one) => one.from <= start && start < one.to)
      .map((one) => length / (one.to - one.from));
    return { start, length, weight: shares.length > 0 ? Math.max(...shares) : waitWeight };
  });
  const total = parts.reduce((sum, { weight }) => sum + weight, 0);
  return (progress) => {
    let left = progress * total;
    for (const { start, length, weight } of parts) {
      if (left < weight) return start + (length * left) / weight;
      left -= weight;
    }
    return to;
  };
}
