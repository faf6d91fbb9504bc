import type { Fence, WriteQuery, WrittenLifetime } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import type { Condition, KvResult } from '@quorate/kv';
import type { ProposeOptions } from '@quorate/raft';
import { checkLockName } from './checks.js';
import { conditionIn } from './entity-tags.js';
import type { RequestContext } from './request-context.js';
import type { WriteLists } from './write-lists.js';

/** How a command is proposed. */
export interface WriteOptions extends WriteQuery {
  /** Idempotency key: repeated requests with the same key are applied once. */
  readonly key?: string | undefined;
  /** Instead of `key`: repeated requests with the same number in this session are applied once. */
  readonly session?: ProposeOptions['session'];
  /** Lets the write share its log entry with others of its batch. */
  readonly lists?: Pick<WriteLists<KvResult>, 'propose'> | undefined;
  /** Name of the write in the trace. */
  readonly trace?: string | undefined;
  /** Nothing is changed unless this condition is true. */
  readonly condition?: Condition | undefined;
}

const MAX_TRACE = 64;
const MAX_IDEMPOTENCY_KEY = 255;

/** The parameters of a write to keys. */
export interface KeyWriteQuery extends WriteQuery, WrittenLifetime {
  /** With `token`, the fence: nothing is changed unless this grant holds its lock. */
  readonly lock?: string | undefined;
  readonly token?: number | undefined;
}

/** Reads the headers `Idempotency-Key`, `Quorate-Trace`, `If-Match` and `If-None-Match`. */
export function writeOptions({ headers }: RequestContext, { forward }: WriteQuery): WriteOptions {
  const { 'idempotency-key': key, 'quorate-trace': trace } = headers;
  return {
    forward,
    // Node.js joins several headers with this name to one string.
    key: typeof key === 'string' ? checkedKey(key) : undefined,
    trace: typeof trace === 'string' ? checkedTrace(trace) : undefined,
    condition: conditionIn(headers),
  };
}

export function fenceOf({ lock, token }: KeyWriteQuery): Fence | undefined {
  if (lock === undefined && token === undefined) return undefined;
  if (lock === undefined || token === undefined) {
    throw badRequest(
      "Send 'lock' and 'token' together: the name of a lock, and its fencing token.",
    );
  }
  checkLockName(lock);
  return { lock, token };
}

export function checkedKey(key: string): string {
  const bytes = Buffer.byteLength(key);
  if (bytes > 0 && bytes <= MAX_IDEMPOTENCY_KEY) return key;
  const message = `The header Idempotency-Key must have 1 to ${MAX_IDEMPOTENCY_KEY} bytes, but has ${bytes}.`;
  throw new HttpError(400, errorBody('invalid-argument', message));
}

function checkedTrace(trace: string): string {
  if (trace !== '' && trace.length <= MAX_TRACE) return trace;
  throw badRequest(`The header Quorate-Trace must have 1 to ${MAX_TRACE} characters.`);
}
