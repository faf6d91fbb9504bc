import { execFileSync } from 'node:child_process';
import { Writable } from 'node:stream';
import { expect, it } from 'vitest';
import { LineOutput } from './line-output.js';

it('drops and counts lines while its stream takes no output, and reports them afterwards', async () => {
  const written: string[] = [];
  let resume: (() => void) | null = null;
  const stream = new Writable({
    decodeStrings: false,
    write(line: string, _encoding, done) {
      written.push(line);
      if (written.length === 1) resume = done;
      else done();
    },
  });
  const output = new LineOutput(stream, (dropped) => output.write(`${dropped} dropped\n`));
  const line = `${'x'.repeat(1023)}\n`;
  for (let i = 0; i < 1000; i++) output.write(line);
  expect(stream.writableLength).toBeLessThan(300 * 1024);

  resume!();
  await expect.poll(() => written.at(-1)).toMatch(/^\d+ dropped\n$/);
  expect(written.length - 1 + Number.parseInt(written.at(-1)!)).toBe(1000);
});

it('Node.js still has the private method that makes an output non-blocking', () => {
  // A pipe and a terminal inherit it from the same class.
  const script = 'typeof process.stdout._handle.setBlocking';
  expect(execFileSync(process.execPath, ['-p', script], { encoding: 'utf8' })).toBe('function\n');
});
