import {
  type BatchOperation,
  Consistency,
  type FoundValue,
  type Removed,
  type Written,
} from '@quorate/contract';
import { isWholeNumber, must } from '../error.js';
import type { Query } from '../http/urls.js';
import type { ReadOptions, WriteOptions } from '../options.js';
import { Call, type CallTerms } from '../routing/call.js';
import type { Target } from '../routing/nodes.js';

/** The result of each type of operation. A get has null if there is no such key. */
export interface KeyResults {
  get: FoundValue | null;
  set: Written;
  remove: Removed;
}

/** A get, set or removal of one key. */
export class KeyCall extends Call<KeyResults[keyof KeyResults]> {
  /** @param query how fresh a get must be; undefined for the default, and for writes */
  constructor(
    readonly operation: BatchOperation,
    readonly query: Query | undefined,
    terms: CallTerms,
  ) {
    super(terms);
  }
}

/** Sends calls for single keys. */
export interface KeySender {
  send(call: KeyCall): void;
  /** Frees what the sender holds in the cluster. Never rejects. */
  close(): Promise<void>;
}

export function readQuery({ consistency, maxStaleMs, minIndex }: ReadOptions): Query | undefined {
  const level = consistency === 'linearizable' ? undefined : consistency;
  if (level === undefined && maxStaleMs === undefined && minIndex === undefined) return undefined;
  must(
    level === undefined || Consistency.options.includes(level),
    `consistency must be one of ${Consistency.options.join(', ')}.`,
  );
  return { consistency: level, maxStaleMs, minIndex };
}

export function targetOf(query: Query | undefined): Target {
  return query?.consistency === 'local' ? 'first' : 'leader';
}

export function conditionOf({
  ifIndex,
  ifAbsent = false,
}: WriteOptions): Pick<BatchOperation, 'ifMatch' | 'ifNoneMatch'> {
  if (ifIndex === undefined) return ifAbsent ? { ifNoneMatch: '*' } : {};
  must(isWholeNumber(ifIndex, 1), 'ifIndex must be the index of a write: a whole number from 1.');
  must(!ifAbsent, 'ifIndex and ifAbsent can never both hold. Use one of them.');
  return { ifMatch: ifIndex };
}
