import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './child.mjs';
import { root, say, ToolError } from './workspace.mjs';

const stampFile = join(root, '.nx', 'built');
const rootFiles = [
  'package.json',
  'package-lock.json',
  'tsconfig.base.json',
  'tools/rolldown/program.js',
  'tools/rolldown/gzip.js',
  'tools/rolldown/notices.js',
  'tools/rolldown/types.js',
  'nx.json',
];
const ignored = new Set(['node_modules', 'built', 'coverage', 'test', '.svelte-check']);

/** Whether `build` has ever completed in this checkout. */
export function wasEverBuilt() {
  return existsSync(stampFile);
}

/**
 * Whether no source or output file has changed since the last build. Nx could answer this too, but takes more
 * than a second, which would delay every `npm start`.
 */
export function isBuilt() {
  return wasEverBuilt() && readFileSync(stampFile, 'utf8') === stamp();
}

export async function build() {
  if (isBuilt()) return;
  say('Building the changed projects.');
  const env = { NX_TUI: 'false', NX_DAEMON: 'false' };
  if ((await run('npm', ['run', '--silent', 'build'], { env })) !== 0) {
    throw new ToolError('The build failed. The reason is in the output above.');
  }
  mkdirSync(join(root, '.nx'), { recursive: true });
  writeFileSync(stampFile, stamp());
}

/** Hash of the names, sizes and modification times of all files that a build reads or writes. */
function stamp() {
  const hash = createHash('sha256').update(process.version);
  const folders = ['libs', 'apps', 'bench'].map((name) => join(root, name));
  const files = [...rootFiles.map((name) => join(root, name)), ...folders.flatMap(filesIn)];
  for (const file of files) {
    const { size, mtimeMs } = statSync(file);
    hash.update(`${file} ${size} ${mtimeMs}\n`);
  }
  return hash.digest('hex');
}

function filesIn(folder) {
  const entries = readdirSync(folder, { withFileTypes: true });
  return entries.flatMap((entry) => {
    if (ignored.has(entry.name) || entry.name.endsWith('.test.ts')) return [];
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesIn(path) : [path];
  });
}
