import type { KeyCall } from '../keys/key-call.js';
import type { CallOrder } from '../ordering/call-order.js';
import type { Place } from '../ordering/place.js';
import type { Call } from '../routing/call.js';

/**
 * Checks the counts of a call order whenever a call begins or ends. It tracks the open calls by
 * itself, so that it shares no mistake with those counts.
 * @returns a function that checks once more, and returns the first violation so far, or null
 */
export function watchCounts(order: CallOrder): () => string | null {
  const open = new Set<() => boolean>();
  let violation: string | null = null;

  const check = () => {
    for (const isOpen of open) if (!isOpen()) open.delete(isOpen);
    return (violation ??= violationIn(order, open.size));
  };
  const track = (call: Call, isOpen = () => call.isOpen) => {
    open.add(isOpen);
    call.result.then(check, check);
    check();
  };
  /** The place of a write stays open after it is reached, until it is left. */
  const trackPlace = (place: Place, isWrite: boolean) => {
    track(place, () => place.isOpen || (isWrite && place.isResolved && !place.isLeft));
    void place.left.then(check);
    return place;
  };

  const send = order.send.bind(order);
  const placeOnKey = order.placeOnKey.bind(order);
  const placeOnPrefix = order.placeOnPrefix.bind(order);
  const afterWritesSince = order.afterWritesSince.bind(order);
  order.send = (call: KeyCall) => {
    send(call);
    track(call);
  };
  order.placeOnKey = (key, terms) => trackPlace(placeOnKey(key, terms), true);
  order.placeOnPrefix = (prefix, isRemoval, terms) =>
    trackPlace(placeOnPrefix(prefix, isRemoval, terms), isRemoval);
  order.afterWritesSince = (mark, terms) => {
    const place = afterWritesSince(mark, terms);
    return place && trackPlace(place, false);
  };
  return check;
}

function violationIn({ counts }: CallOrder, openCalls: number): string | null {
  const { open, waiting, turns } = counts;
  const state = `open is ${open}, waiting is ${waiting}, and ${turns.length} turns are listed`;
  if (open < 0 || waiting < 0) return `a count is negative: ${state}`;
  if (turns.some(({ waitsFor }) => waitsFor < 0)) return 'waitsFor is negative';
  if (turns.some(({ groups }) => groups.some(({ size }) => size < 0))) return 'a size is negative';
  if (openCalls === 0 && open + waiting + turns.length > 0) return `no call is open, but ${state}`;
  return null;
}
