const maxGroupItems = 1000;
const maxGroupBytes = 4 * 2 ** 20;

/** Divides items into groups whose calls can be concurrent, so that the client sends them in a few batches. */
export function* groupsOf<T>(items: Iterable<T>, sizeOf: (item: T) => number): Generator<T[]> {
  let group: T[] = [];
  let bytes = 0;
  for (const item of items) {
    if (group.length === maxGroupItems || bytes >= maxGroupBytes) {
      yield group;
      group = [];
      bytes = 0;
    }
    group.push(item);
    bytes += sizeOf(item);
  }
  yield group;
}
