import { copy } from '../../values/copy.js';
import { type Fields, isScalar } from '../../values/kinds.js';
import type { Proposed } from '../../node/proposed.js';
import type { ResultCodec } from './kept-result.js';

/** An answer that later commands do not change, although its result may be a part of the state. */
export function detached<Result>(
  answer: Proposed<Result>,
  codec: ResultCodec<Result>,
): Proposed<Result> {
  const { index, term, result } = answer;
  if (typeof result !== 'object' || result === null) return answer;
  if (isFlat(result)) {
    return Object.isFrozen(result) ? answer : { index, term, result: { ...result } };
  }
  try {
    return { index, term, result: copy(result, 'result') };
  } catch {
    return withEncoded(answer, codec);
  }
}

function isFlat(result: object): boolean {
  if (Reflect.getPrototypeOf(result) !== Object.prototype) return false;
  for (const name in result) if (!isScalar((result as Fields)[name])) return false;
  return true;
}

/** An instance of a class cannot be copied. It is returned until it changes, and then what a snapshot would have kept. */
function withEncoded<Result>(
  answer: Proposed<Result>,
  codec: ResultCodec<Result>,
): Proposed<Result> {
  const { index, term, result } = answer;
  const encoded = () => {
    try {
      return Buffer.from(codec.encode(result));
    } catch {
      // A node without snapshots may have results that its codec does not take.
      return null;
    }
  };
  const first = encoded();
  if (first === null) return answer;
  return {
    index,
    term,
    get result() {
      return encoded()?.equals(first) ? result : codec.decode(first);
    },
  };
}
