// Builds the simulator to where libs/raft publishes it from, as `@quorate/raft/simulation`.
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'rolldown';
import { program } from '../../tools/rolldown/program.js';

const raft = join(import.meta.dirname, '..', 'raft');
const published = join(raft, 'simulation', 'dist');

rmSync(published, { recursive: true, force: true });
await build({
  ...program,
  input: join(import.meta.dirname, 'src', 'index.ts'),
  external: [/^node:/, /^@quorate\/raft/],
  // Classes keep their names anyway, because nothing is minified.
  output: { ...program.output, keepNames: false, dir: published, sourcemap: false },
});
cpSync(join(import.meta.dirname, 'dist'), published, {
  recursive: true,
  filter: (path) => statSync(path).isDirectory() || path.endsWith('.d.ts'),
});
execFileSync(process.execPath, [join(raft, 'keep-needed-types.mjs'), published, 'index']);
