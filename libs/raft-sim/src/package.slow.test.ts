import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';

interface Packed {
  readonly filename: string;
  readonly size: number;
  readonly files: readonly { readonly path: string }[];
}

it('the package of the library is small, and simulates clusters after its installation', () => {
  const dir = temporaryFolder(onTestFinished);
  const options = ['--json', '--ignore-scripts', '--pack-destination', dir];
  const answer = execFileSync('npm', ['pack', ...options], {
    cwd: fileURLToPath(new URL('../../raft', import.meta.url)),
    encoding: 'utf8',
  });
  const [packed] = Object.values(JSON.parse(answer) as Record<string, Packed>);
  expect(packed!.size).toBeLessThan(360_000);
  expect(packed!.files.map(({ path }) => path)).toEqual(
    expect.arrayContaining(['README.md', 'LICENSE', 'dist/index.d.ts']),
  );

  const installed = join(dir, 'node_modules', '@quorate', 'raft');
  mkdirSync(installed, { recursive: true });
  const archive = join(dir, packed!.filename);
  execFileSync('tar', ['-xzf', archive, '-C', installed, '--strip-components=1']);
  const script = `import { simulate } from '@quorate/raft/simulation';
    const { verdict } = await simulate({ seed: 1, nodes: 3, durationMs: 3000 });
    console.log(verdict);`;
  const run = ['--input-type=module', '-e', script];
  expect(execFileSync(process.execPath, run, { cwd: dir, encoding: 'utf8' })).toBe('passed\n');
});
