import { type Fence, maxTtlMs } from '@quorate/contract';
import { InvalidArgumentError } from 'commander';

const unitsMs: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};
const maxDurationMs = 24 * 3_600_000;

/** Accepts addresses without a protocol, for example `n1:8000`. */
export function urlsIn(list: string): readonly string[] {
  return list.split(',').map((each) => {
    const url = /^https?:\/\//i.test(each.trim()) ? each.trim() : `http://${each.trim()}`;
    if (URL.canParse(url)) return url;
    throw new InvalidArgumentError(`'${each}' is not an address such as http://n1:8000.`);
  });
}

/** A number without a unit means seconds. */
function durationIn(text: string): number {
  const [, amount, unit = 's'] =
    /^(\d*\.?\d+) *(ms|s|m|h|d)?$/.exec(text.trim().toLowerCase()) ?? [];
  return Math.round(Number(amount) * Number(unitsMs[unit]));
}

export function millisecondsIn(text: string): number {
  const ms = durationIn(text);
  if (ms >= 1 && ms <= maxDurationMs) return ms;
  throw new InvalidArgumentError('Give a time from 1ms to 24h, such as 500ms, 30s or 2m.');
}

export function ttlIn(text: string): number {
  const ms = durationIn(text);
  if (ms >= 1 && ms <= maxTtlMs) return ms;
  throw new InvalidArgumentError('Give a time from 1ms to 365d, such as 30s, 2m or 12h.');
}

export function waitIn(text: string): number {
  return durationIn(text) === 0 ? 0 : millisecondsIn(text);
}

export function wholeNumberIn(text: string): number {
  if (/^[+-]?\d+$/.test(text.trim()) && Number.isSafeInteger(Number(text))) return Number(text);
  throw new InvalidArgumentError('Give a whole number.');
}

export function topIn(text: string): number {
  const number = wholeNumberIn(text);
  if (number >= 1 && number <= 100) return number;
  throw new InvalidArgumentError('Give a number from 1 to 100.');
}

export function fenceIn(text: string): Fence {
  const [, lock, token] = /^(.+):(\d+)\s*$/s.exec(text) ?? [];
  if (lock !== undefined) return { lock, token: Number(token) };
  throw new InvalidArgumentError('Give LOCK:TOKEN, as `quorate lock` puts it in QUORATE_FENCE.');
}

/** Also accepts an index in quotes, as an ETag has it. */
export function indexIn(text: string): number {
  const index = Number(/^("?)(\d+)\1$/.exec(text.trim())?.[2]);
  if (Number.isSafeInteger(index) && index > 0) return index;
  throw new InvalidArgumentError('Give the index that `quorate get KEY --json` prints.');
}
