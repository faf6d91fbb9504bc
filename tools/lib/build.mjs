import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { run } from './child.mjs';
import { root, say, ToolError } from './workspace.mjs';

const folder = join(root, '.nx');
const marker = join(folder, 'built');
const logFile = join(folder, 'build.log');

/** Whether `build` has ever completed in this checkout. */
export function wasEverBuilt() {
  return existsSync(marker);
}

/** Does what `npm run build` does, and prints Nx's output only after a failure. */
export async function build() {
  say('Building the changed projects.');
  mkdirSync(folder, { recursive: true });
  // Each `npm start` waits for this, so no process starts for npm or for Nx's plugins. A daemon would outlive the command.
  const nx = createRequire(import.meta.url).resolve('nx');
  const env = { NX_ISOLATE_PLUGINS: 'false', NX_DAEMON: 'false' };
  const args = [nx, 'run-many', '-t', 'build', '--output-style=static-failures-only'];
  const stdout = openSync(logFile, 'w');
  const code = await run(process.execPath, args, { env, stdout }).finally(() => closeSync(stdout));
  if (code !== 0) {
    const output = readFileSync(logFile, 'utf8');
    throw new ToolError(`${output}\nThe build failed. The reason is in the output above.`);
  }
  writeFileSync(marker, '');
}
