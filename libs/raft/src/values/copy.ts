import { byteLengthOf, isScalar, type Kind, kindOf, kinds } from './kinds.js';
import { UnstorableError } from './unstorable.js';

/**
 * A deep copy. It uses no recursion, because the size of the stack differs between machines.
 * @param name of the value in an error
 * @param known objects that have their copy already. The new ones are added.
 * @throws UnstorableError
 */
export function copy<T>(
  value: T,
  name: string,
  known = new Map<unknown, object>(),
  beforePart?: (part: unknown) => void,
): T {
  const unfilled: [Kind, source: object, target: object][] = [];
  const copyOf = (part: unknown): unknown => {
    beforePart?.(part);
    if (isScalar(part)) return part;
    if (known.has(part)) return known.get(part);
    const kind = kindOf(part);
    if (kind === null) throw new UnstorableError(part, value, name);
    const target = kinds[kind].create(byteLengthOf(part as object));
    known.set(part, target);
    if (ArrayBuffer.isView(part)) (target as Uint8Array).set(part as Uint8Array);
    else unfilled.push([kinds[kind], part as object, target]);
    return target;
  };
  const result = copyOf(value);
  for (const [kind, source, target] of unfilled) {
    let [position, previous]: [number, unknown] = [0, undefined];
    for (const original of kind.itemsOf(source)) {
      const item = copyOf(original);
      kind.put(target, item, position++, previous);
      previous = item;
    }
  }
  return result as T;
}
