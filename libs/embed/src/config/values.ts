import { existsSync } from 'node:fs';
import {
  durationIn,
  meantPath,
  originIn,
  plainValue,
  unquoted,
  withoutFinalDot,
} from '@quorate/http';
import { z } from 'zod';
import { isHost } from './address.js';

// Schemas for the values of environment variables.

export const LogLevel = z.enum(['debug', 'info', 'warn', 'error']);
export const LogFormat = z.enum(['pretty', 'json']);

export type LogLevel = z.infer<typeof LogLevel>;
export type LogFormat = z.infer<typeof LogFormat>;

export const Port = z
  .string()
  .regex(/^\d{1,5}$/, 'must be a port, 1 to 65535')
  .transform(Number)
  .refine((port) => port >= 1 && port <= 65_535, 'must be a port, 1 to 65535');

export const Host = z
  .string()
  .transform(withoutFinalDot)
  .refine(isHost, 'must be a host name or an IP address');

export const Switch = z.stringbool({
  truthy: ['on', 'true'],
  falsy: ['off', 'false'],
  error: 'must be on, off, true or false',
});

/** A fraction needs a unit, because `1.000` may mean a thousand and `0.5` half a second. */
function millisecondsIn(text: string): number {
  return /^\d*\.\d+$/.test(text) ? NaN : durationIn(text, 'ms');
}

export const Milliseconds = z
  .string()
  .transform(millisecondsIn)
  .refine(
    (ms) => ms >= 1 && ms < 1e9,
    'must be a whole number of milliseconds, or a time up to 11d such as 2.5s or 1h30m',
  );

export const MillisecondRange = z
  .string()
  .transform((text): [number, number] => {
    const [, min = '', max = ''] = /^([^-–]*)[-–]([^-–]*)$/.exec(text) ?? [];
    // In `1-2s`, the unit is that of both numbers.
    const unit = /^[\d. ]+$/.test(min) ? (/[a-z]*$/i.exec(max)?.[0] ?? '') : '';
    return [millisecondsIn(min.trim() + unit), millisecondsIn(max.trim())];
  })
  .refine((range) => range.every((ms) => ms >= 1 && ms < 1e7), {
    error: 'must be two times, for example 500-1000 in milliseconds, or 1s-2s',
    abort: true,
  })
  .refine(([min, max]) => min < max, 'must have the lower number first, for example 500-1000');

export const Count = z
  .string()
  .regex(/^[1-9]\d{0,8}$/, 'must be a whole number above 0')
  .transform(Number);

const sizePattern = /^(\d+(?:\.\d+)?)\s*(?:([kmgt])(i?b?)|b|bytes)?$/i;

/** In bytes. `MB` is a power of 1000. `MiB`, `Mi` and, as in Docker and systemd, `M` are powers of 1024. */
export const Size = z
  .string()
  .regex(sizePattern, 'must be a size, for example 512MiB or 1.5GiB')
  .transform((text) => {
    const [, number, prefix = ' ', rest] = sizePattern.exec(text.toLowerCase()) ?? [];
    return Math.round(Number(number) * (rest === 'b' ? 1000 : 1024) ** ' kmgt'.indexOf(prefix));
  })
  .refine((bytes) => bytes >= 10_000, 'must be at least 10kB. A number without a unit means bytes')
  .refine((bytes) => bytes <= 2 ** 50, 'must be at most 1024TiB');

export const Priority = z
  .string()
  .regex(/^(?:\d|10)$/, 'must be a whole number from 0 to 10')
  .transform(Number);

export const AutopilotMode = z.union(
  [z.literal('dry-run'), Switch.transform((isOn) => (isOn ? 'on' : 'off'))],
  'must be on, off or dry-run',
);

export const File = z
  .string()
  .transform((given) => meantPath(existsSync(meantPath(given)) ? given : plainValue(given)))
  .refine((path) => path !== '', 'must name a file');

export const Directory = z
  .string()
  .refine((given) => unquoted(given) !== '', 'must name a directory');

export const List = z.string().transform((text) =>
  text
    .split(',')
    .map(unquoted)
    .filter((item) => item !== ''),
);

const positionPattern = /^[1-9]\d{0,14}\/[1-9]\d{0,14}$/;

export const LogPositions = List.refine(
  (positions) => positions.every((each) => positionPattern.test(each)),
  {
    error: 'must be index/term pairs separated by commas, for example 12/3',
  },
).transform((positions) =>
  positions.map((each) => {
    const [index = 0, term = 0] = each.split('/').map(Number);
    return { index, term };
  }),
);

export const Origins = List.transform((items) => items.map(originIn)).pipe(
  z.array(z.string('must be origins separated by commas, for example http://localhost:8080')),
);
