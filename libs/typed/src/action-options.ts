import {
  checkKey,
  checkOptions,
  checkTimeout,
  must,
  type OptionNames,
} from '@quorate/raft/typed-support';
import { isObject } from './calls.js';

/** The feature with which a change can depend on locks. Older programs would apply it without them. */
export const fencesFeature = 'state-fences';

/** What `with` adds to the calls of actions. */
export interface ActionOptions {
  /** Applies the action only while the grant with this fencing token holds the lock. Otherwise the call fails with `lock-lost`. */
  readonly fence?: { readonly lock: string; readonly token: number } | undefined;
  /** An idempotency key, for callers that retry a request: see `ProposeOptions.key`. */
  readonly key?: string | undefined;
  /** Ends the call with `aborted`. The error's `outcome` says whether the action may have been applied. */
  readonly signal?: AbortSignal | undefined;
  /** Ends the call with `deadline` after this time. It replaces the `timeoutMs` of the node. */
  readonly timeoutMs?: number | undefined;
}

export type Fence = NonNullable<ActionOptions['fence']>;

const actionOptions: OptionNames<ActionOptions> = {
  fence: true,
  key: true,
  signal: true,
  timeoutMs: true,
};
/** The grant of a lock can be passed whole. */
const grantOptions = { ...actionOptions, token: 'internal' } as const;

/** A copy without undefined options. @throws RaftError `invalid-argument` */
export function checkedOptions(given: ActionOptions): ActionOptions {
  must(isObject(given), 'the argument of with()', 'an object: { fence, key, signal, timeoutMs }');
  const { fence, key, signal, timeoutMs } = given;
  checkOptions('with()', given, fence === undefined ? actionOptions : grantOptions);
  const isFence = typeof fence?.lock === 'string' && Number.isSafeInteger(fence.token);
  must(fence === undefined || isFence, 'fence', '{ lock, token }, as the work of a lock gets it');
  must(
    signal === undefined || (isObject(signal) && 'aborted' in signal),
    'signal',
    'an AbortSignal',
  );
  if (key !== undefined) checkKey(key);
  if (timeoutMs !== undefined) checkTimeout(timeoutMs);
  return {
    ...(fence && { fence: { lock: fence.lock, token: fence.token } }),
    ...(key !== undefined && { key }),
    ...(signal && { signal }),
    ...(timeoutMs !== undefined && { timeoutMs }),
  };
}
