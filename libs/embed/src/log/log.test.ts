import type { LogFormat, LogLevel } from '@quorate/settings';
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Log, toLines } from './log.js';

function record(level: LogLevel, format: LogFormat) {
  const lines: string[] = [];
  const log = new Log(toLines({ node: 'n1', level, format, write: (line) => lines.push(line) }));
  return { log, lines };
}

it('the pretty format writes a readable line', () => {
  const { log, lines } = record('info', 'pretty');
  log.info('election won in term 3', { term: 3 });
  expect(lines).toHaveLength(1);
  expect(lines[0]).toMatch(/^\d\d:\d\d:\d\d\.\d{3} INFO {2}n1 {2}election won in term 3\n$/);
});

it('the JSON format writes an object with the fields on one line', () => {
  const { log, lines } = record('info', 'json');
  log.warn('line\nbreak', { term: 3 });
  expect(lines[0]!.indexOf('\n')).toBe(lines[0]!.length - 1);
  expect(JSON.parse(lines[0]!)).toMatchObject({ level: 'warn', node: 'n1', term: 3 });
});

it.each(['json', 'pretty'] as const)(
  'the manual shows an audit line in the %s format',
  (format) => {
    vi.setSystemTime('2026-03-02T09:30:00Z');
    onTestFinished(() => void vi.useRealTimers());
    const { log, lines } = record('error', format);
    log.audit({ who: 'alice', address: '10.0.0.7', what: 'DELETE /members/n4', result: 'done' });
    const page = readFileSync(
      new URL('../../../../docs/operations/secure.md', import.meta.url),
      'utf8',
    );
    expect(page).toContain(`\n${lines[0]}`);
  },
);

it('lines below the log level are not written', () => {
  const { log, lines } = record('warn', 'pretty');
  log.debug('a');
  log.info('b');
  log.warn('c');
  log.error('d');
  expect(lines).toHaveLength(2);
});

it('control characters in a text are escaped, so that it cannot forge a line or control the terminal', () => {
  const { log, lines } = record('info', 'pretty');
  log.info('no key \n12:00:00.000 INFO  n1  \u001b[2Jforged\u2028');
  expect(lines[0]).toContain(String.raw`no key \n12:00:00.000 INFO  n1  \u001b[2Jforged`);
  expect(lines[0]!.trimEnd()).not.toMatch(/[\p{Cc}\u2028]/u);
});

it('the lines of a stack trace are indented, so that none looks like a log line', () => {
  const { log, lines } = record('info', 'pretty');
  log.failure('a request failed', new Error('no\n12:00:00.000 INFO  n1  forged'));
  const [first, ...stack] = lines[0]!.trimEnd().split('\n');
  expect(first).toContain(String.raw`a request failed: no\n12:00`);
  expect(stack.length).toBeGreaterThan(2);
  for (const line of stack) expect(line).toMatch(/^ {4}\S/);
});

it.each(['pretty', 'json'] as const)(
  'the %s format also escapes the controls that JSON allows',
  (format) => {
    const { log, lines } = record('info', format);
    const text = 'a\u007f\u0085\u009b\u2028\u2029\u202eb';
    log.info(text, { stack: text });
    expect(lines[0]).toContain(String.raw`a\u007f\u0085\u009b\u2028\u2029\u202eb`);
    expect(lines[0]).toMatch(/^[ -~\n]+$/);
  },
);

it('a line that cannot be written does not fail its caller', () => {
  const log = new Log(
    toLines({ node: 'n1', level: 'info', format: 'json', write: () => undefined }),
  );
  expect(() => log.info('no JSON', { size: 1n })).not.toThrow();
});

it('a task that keeps failing is logged once, and again after it has worked', () => {
  const lines: string[] = [];
  const log = new Log(
    toLines({
      node: 'n1',
      level: 'info',
      format: 'json',
      write: (line) => void lines.push(line),
    }),
  );
  const parse = (text: string) => log.attempt('parsing', (): unknown => JSON.parse(text));
  expect(['', '', '1', ''].map(parse)).toEqual([null, null, 1, null]);
  expect(lines).toHaveLength(2);
});
