import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) =>
  readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');
/** An excerpt has other indentation than its file, and ends each of its expressions as a statement. */
const linesOf = (code: string) => code.split('\n').map((line) => line.trim().replace(/[,;]$/, ''));

it("each line of the README's Nest excerpt is in the file of the example that it names", () => {
  const parts = [...read('README.md').matchAll(/^\/\/ ([\w.]+\.ts): .*\n([^]*?)\n(?:\n|```)/gm)];
  expect(parts).toHaveLength(4);
  for (const [, file, code] of parts) {
    const example = linesOf(read(`examples/nest/src/${file}`));
    expect(linesOf(code!).filter((line) => !example.includes(line))).toEqual([]);
  }
});
