import { type Fence, maxTtlMs } from '@quorate/contract';
import { durationIn, missingHostError, unquoted } from '@quorate/system';
import { InvalidArgumentError } from 'commander';
import { CommandError, exitCodes } from './errors.js';

const maxDurationMs = 24 * 3_600_000;

/** Accepts addresses without a protocol, for example `n1:8000`. */
export function urlsIn(list: string): readonly string[] {
  // An empty list is an error, because it may come from a shell variable that is not set.
  const items = unquoted(list).match(/[^\s,]+/g) ?? [''];
  return items.map(unquoted).map((item) => {
    const url = /^https?:\/\//i.test(item) ? item : `http://${item}`;
    // `URL` would read another or a mistyped protocol as a host, and allows `=` and `;` in one.
    const isMistyped = /^https?:\/\/(\w+:\/|https?\/\/|[^/@]*[=;][^/@]*(\/|$))/i.test(url);
    if (URL.canParse(url) && !isMistyped) return url;
    throw new InvalidArgumentError(
      `'${item}' is not an address such as http://n1:8000. Separate several by commas.`,
    );
  });
}

/** Not part of `urlsIn`, because a wrong QUORATE_URL must not stop a command that contacts no node. */
export function checkHosts(urls: readonly string[]): void {
  const problem = urls.map(missingHostError).find(Boolean);
  if (problem) throw new CommandError(exitCodes.usage, problem);
}

export function millisecondsIn(text: string): number {
  const ms = durationIn(text, 's');
  if (ms >= 1 && ms <= maxDurationMs) return ms;
  throw new InvalidArgumentError('Give a time from 1ms to 24h, such as 500ms, 2.5s or 1h30m.');
}

export function ttlIn(text: string): number {
  const ms = durationIn(text, 's');
  if (ms >= 1 && ms <= maxTtlMs) return ms;
  throw new InvalidArgumentError('Give a time from 1ms to 365d, such as 30s, 1h30m or 7d.');
}

export function waitIn(text: string): number {
  return durationIn(text, 's') === 0 ? 0 : millisecondsIn(text);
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

export function limitIn(text: string): number {
  const number = wholeNumberIn(text);
  if (number >= 1) return number;
  throw new InvalidArgumentError('Give a number of at least 1.');
}

export function entryIn(text: string): number {
  const index = Number(/^\d+$/.exec(text.trim())?.[0]);
  if (Number.isSafeInteger(index) && index > 0) return index;
  throw new InvalidArgumentError('Give the index of a log entry, as `quorate history` prints it.');
}

export function keepIn(text: string): number {
  const number = wholeNumberIn(text);
  if (number >= 1) return number;
  throw new InvalidArgumentError('Give a number of at least 1: the new backup counts.');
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
