// The parsers of the variables' values. Each takes the result of `cleanValue`, and throws an Error
// whose message begins with "must". None uses zod, so that `quorate/raft` does not load it.
import { existsSync } from 'node:fs';
import { parseSize } from '@quorate/contract';
import { originIn } from '@quorate/http';
import type { FailedEntry, InitialMember } from '@quorate/raft';
import { idPattern } from '@quorate/raft/internals';
import { durationIn, meantPath, plainValue, unquoted } from '@quorate/system';
import { isHost, parseMemberList } from './member-list.js';
import { strayTextIn, volumeDirOf } from './volume-dir.js';

export const isPathVariable = (name: string): boolean => /_(FILE|DIR)$/.test(name);

/** Leaves a path as it is, because a file can have quotes or `#` in its name. */
export function cleanValue(name: string, text: string): string {
  return isPathVariable(name) ? text : plainValue(text);
}

export function parseSwitch(text: string): boolean {
  check(/^(on|off|true|false)$/i.test(text), 'on, off, true or false');
  return /^(on|true)$/i.test(text);
}

export function parsePort(text: string): number {
  const port = Number(text);
  check(/^\d{1,5}$/.test(text) && port >= 1 && port <= 65_535, 'a port, 1 to 65535');
  return port;
}

export function parseHost(text: string): string {
  const host = text.replace(/\.$/, '');
  check(isHost(host), 'a host name or an IP address');
  return host;
}

export function parseFile(text: string): string {
  const path = meantPath(existsSync(meantPath(text)) ? text : plainValue(text));
  check(path !== '', 'the path of a file, but is empty. Set it, or remove the variable');
  return path;
}

/**
 * Returns the text unchanged, because an existing volume may have its quotes or spaces in its name.
 */
export function parseDirectory(text: string): string {
  check(
    unquoted(text) !== '',
    'the path of a directory, but is empty. Set it, or remove the variable to use the default directory',
  );
  const stray = strayTextIn(volumeDirOf(text).path);
  check(
    stray === null,
    `a plain path, but ${stray ?? ''} would become part of a directory's name. Write the path without variables, quotes and comments. If that name is intended, create the directory first`,
  );
  return text;
}

export function parseNodeId(text: string): string {
  check(idPattern.test(text), '1 to 63 characters of A-Z a-z 0-9 . _ -');
  return text;
}

export function parseMembers(text: string): InitialMember[] {
  const { members, faults } = parseMemberList(text);
  check(
    faults.length === 0,
    `like n1=host1:9000,n2=host2:9000,n3=host3:9000: ${faults.join('; ')}`,
  );
  return members;
}

/** A fraction needs a unit, because `1.000` may mean a thousand and `0.5` half a second. */
function millisecondsIn(text: string): number {
  return /^\d*\.\d+$/.test(text) ? NaN : durationIn(text, 'ms');
}

export function parseMilliseconds(text: string): number {
  const ms = millisecondsIn(text);
  check(
    ms >= 1 && ms < 1e9,
    'a whole number of milliseconds, or a time up to 11d such as 2.5s or 1h30m',
  );
  return ms;
}

export function parseMillisecondRange(text: string): [number, number] {
  const [, first = '', last = ''] = /^([^-–]*)[-–]([^-–]*)$/.exec(text) ?? [];
  // In `1-2s`, the unit applies to both numbers.
  const unit = /^[\d. ]+$/.test(first) ? (/[a-z]*$/i.exec(last)?.[0] ?? '') : '';
  const [min, max] = [millisecondsIn(first.trim() + unit), millisecondsIn(last.trim())];
  check(
    [min, max].every((ms) => ms >= 1 && ms < 1e7),
    'two times, for example 500-1000 in milliseconds, or 1s-2s',
  );
  check(min < max, 'a range with the lower number first, for example 500-1000');
  return [min, max];
}

export function parseCount(text: string): number {
  check(/^[1-9]\d{0,8}$/.test(text), 'a whole number above 0');
  return Number(text);
}

export function parseBytes(text: string): number {
  const bytes = parseSize(text) ?? NaN;
  check(Number.isFinite(bytes), 'a size, for example 512MiB or 1.5GiB');
  check(bytes >= 10_000, 'at least 10kB. A number without a unit means bytes');
  check(bytes <= 2 ** 50, 'at most 1024TiB');
  return bytes;
}

export function parsePriority(text: string): number {
  check(/^(?:\d|10)$/.test(text), 'a whole number from 0 to 10');
  return Number(text);
}

export function parseAutopilotMode(text: string): 'on' | 'off' | 'dry-run' {
  if (text === 'dry-run') return text;
  check(/^(on|off|true|false)$/i.test(text), 'on, off or dry-run');
  return parseSwitch(text) ? 'on' : 'off';
}

export function parseList(text: string): string[] {
  return text
    .split(',')
    .map(unquoted)
    .filter((item) => item !== '');
}

export function parseLogPositions(text: string): FailedEntry[] {
  return parseList(text).map((item) => {
    const [, index, term] = /^([1-9]\d{0,14})\/([1-9]\d{0,14})$/.exec(item) ?? [];
    check(index !== undefined, 'index/term pairs separated by commas, for example 12/3');
    return { index: Number(index), term: Number(term) };
  });
}

export function parseOrigins(text: string): string[] {
  return parseList(text).map((item) => {
    const origin = originIn(item) ?? '';
    check(origin !== '', 'origins separated by commas, for example http://localhost:8080');
    return origin;
  });
}

export function parseChoice<const Choice extends string>(
  text: string,
  choices: readonly Choice[],
): Choice {
  check(
    choices.some((choice) => choice === text),
    `one of ${choices.join(', ')}`,
  );
  return text as Choice;
}

function check(holds: boolean, rule: string): void {
  if (!holds) throw new Error(`must be ${rule}`);
}
