import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './workspace.mjs';

/** npm leaves the folders of workspaces out of the root's package. */
const folder = join(root, 'built');

/** The programs lie beside each other as in `apps`, because they find each other by relative paths. */
const parts = {
  'apps/cli/bin': 'cli/bin',
  'apps/cli/dist': 'cli/dist',
  'apps/dashboard/dist': 'dashboard/dist',
  'apps/node/dist': 'node/dist',
  'apps/supervisor/dist': 'supervisor/dist',
  'apps/supervisor/help.txt': 'supervisor/help.txt',
  'libs/nest/dist': 'nest',
  'libs/raft/dist': 'raft',
  'libs/raft/simulation/dist': 'raft/simulation',
};

/** Copies the built projects into the folder that the package `quorate` holds. */
export function assemble() {
  rmSync(folder, { recursive: true, force: true });
  for (const [from, to] of Object.entries(parts)) {
    const isWanted = (path) => !path.endsWith('.map');
    cpSync(join(root, from), join(folder, to), { recursive: true, filter: isWanted });
  }
  for (const file of scriptsIn(folder)) {
    const text = readFileSync(file, 'utf8');
    const changed = text
      .replace(/^\/\/# sourceMappingURL=.*$/gm, '')
      // Inside this package the library has another name.
      .replace(/(['"])@quorate\/raft\1/g, "'quorate/raft'")
      .replace(/(['"])@quorate\/raft\/internals\1/g, "'#raft-internals'");
    if (changed !== text) writeFileSync(file, changed);
  }
}

function scriptsIn(directory) {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.[jt]s$/.test(name))
    .map((name) => join(directory, name));
}
