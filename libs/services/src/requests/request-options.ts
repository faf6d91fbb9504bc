import type { Fence, WrittenLifetime } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import type { Condition, KvResult } from '@quorate/kv';
import type { ProposeOptions } from '@quorate/raft';
import type { MemoryAllowance } from '../budget/budget.js';
import type { Principal } from './principal.js';
import { checkLockName } from './checks.js';
import { conditionIn, type RequestHeaders } from './entity-tags.js';
import type { WriteLists } from './write-lists.js';

export interface RequestOptions {
  /** Whether this node may forward the request to the leader. */
  readonly forward: boolean;
  /** undefined on a node without tokens, and for the client in the node's process. Required, because omitting it would skip the check of a token's scope. */
  readonly caller: Principal | undefined;
  /** Where the request reserves what it reads. Without room, it fails before it has changed anything. */
  readonly memory?: MemoryAllowance | undefined;
}

export interface WriteOptions extends RequestOptions, WrittenLifetime {
  /** Idempotency key: repeated requests with the same key are applied once. */
  readonly key?: string | undefined;
  /** Instead of `key`: repeated requests with the same number in this session are applied once. */
  readonly session?: ProposeOptions['session'];
  /** Lets the write share its log entry with others of its batch. */
  readonly lists?: WriteLists<KvResult> | undefined;
  /** Name of the write in the trace. */
  readonly trace?: string | undefined;
  /** Nothing is changed unless this condition is true. */
  readonly condition?: Condition | undefined;
  /** Nothing is changed unless this grant holds its lock. */
  readonly fence?: Fence | undefined;
}

const MAX_TRACE = 64;
const MAX_IDEMPOTENCY_KEY = 255;

interface WriteParameters extends RequestOptions, WrittenLifetime {
  readonly lock?: string | undefined;
  readonly token?: number | undefined;
}

/** Reads the parameters, and the headers `Idempotency-Key`, `Quorate-Trace`, `If-Match` and `If-None-Match`. */
export function writeOptions(query: WriteParameters, headers: RequestHeaders): WriteOptions {
  const { forward, caller, ttlMs, lease, keepTtl } = query;
  const { 'idempotency-key': key, 'quorate-trace': trace } = headers;
  return {
    forward,
    caller,
    ttlMs,
    lease,
    keepTtl,
    fence: fenceOf(query),
    // Node.js joins several headers with this name to one string.
    key: typeof key === 'string' ? checkedKey(key) : undefined,
    trace: typeof trace === 'string' ? checkedTrace(trace) : undefined,
    condition: conditionIn(headers),
  };
}

function fenceOf({ lock, token }: WriteParameters): Fence | undefined {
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
