import type { FoundValue, LockHolder } from '@quorate/contract';
import { type Holder, type TimedValue, toJson } from '@quorate/kv';

/** A value as it is written in JSON. */
export function foundValue(stored: TimedValue): FoundValue {
  const { index, createdIndex, version, ttlMs, lease } = stored;
  const { value, encoding } = toJson(stored.value);
  return { index, createdIndex, version, value, encoding, ttlMs, lease };
}

/** A lock holder as it is written in JSON. */
export function lockHolder(name: string, { token, lease, request, value }: Holder): LockHolder {
  return { name, token, lease, request, ...toJson(value) };
}
