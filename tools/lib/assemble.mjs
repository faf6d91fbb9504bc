import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { notices } from '../rolldown/notices.js';
import { root } from './workspace.mjs';

/** npm leaves the folders of workspaces out of the root's package. */
const folder = join(root, 'built');

/** The programs lie beside each other as in `apps`, because they find each other by relative paths. */
const parts = {
  'apps/cli/bin': 'cli/bin',
  'apps/cli/dist': 'cli/dist',
  'apps/dashboard/dist': 'dashboard/dist',
  'apps/node/dist': 'node/dist',
  'apps/node/server.d.ts': 'node/dist/server.d.ts',
  'apps/playground/dist': 'playground/dist',
  'apps/supervisor/dist': 'supervisor/dist',
  'libs/client/dist/stores': 'client/stores',
  'libs/nest/dist': 'nest',
  'libs/raft/dist': 'raft',
  'libs/raft/simulation/dist': 'raft/simulation',
};

/** The types of the bundled libraries, and those that they refer to. */
const types = {
  'libs/client/dist': 'client',
  'libs/contract/dist': 'client/contract',
  'node_modules/zod': 'client/zod',
  ...Object.fromEntries(
    ['index', 'embed', 'options', 'start-error'].map((name) => [
      `libs/embed/dist/${name}.d.ts`,
      `embed/${name}.d.ts`,
    ]),
  ),
};

/** Libraries that are bundled together, so that they have each class once: the place of each in the package. */
const bundled = {
  '@quorate/client': 'client/index',
  '@quorate/client/internals': 'client/internals',
  '@quorate/embed': 'embed/index',
  '@quorate/embed/internals': 'embed/internals',
  '@quorate/admin': 'embed/admin',
  '@quorate/http': 'embed/http',
  '@quorate/kv': 'embed/kv',
  '@quorate/observe': 'embed/observe',
};

/** Where imported modules lie inside the package, which has no dependencies. */
const modules = new Map([
  ...Object.entries(bundled).map(([name, place]) => [name, `${place}.js`]),
  ['@quorate/contract', 'client/contract/index.js'],
  ['@quorate/raft/internals', 'raft/internals.js'],
  ['zod', 'client/zod/index.js'],
  ['zod/v4/core', 'client/zod/v4/core/index.js'],
]);

/** Copies the built projects into the folder that the package `quorate` holds. */
export async function assemble() {
  rmSync(folder, { recursive: true, force: true });
  copy(parts, (path) => !path.endsWith('.map'));
  // The package needs no second copy of the node in a single file.
  writeFileSync(join(folder, 'node/dist/main.js'), "import './split/main.js';\n");
  copy(types, (path) => statSync(path).isDirectory() || /(\.d\.ts|LICENSE)$/.test(path));
  await bundleLibraries();
  for (const file of scriptsIn(folder)) {
    const text = readFileSync(file, 'utf8');
    const changed = withOwnImports(text, file).replace(/^\/\/# sourceMappingURL=.*$/gm, '');
    if (changed !== text) writeFileSync(file, changed);
  }
  await bundleCommonJs();
}

function copy(folders, filter) {
  for (const [from, to] of Object.entries(folders)) {
    cpSync(join(root, from), join(folder, to), { recursive: true, filter });
  }
}

function withOwnImports(text, file) {
  return text.replace(/(?<=(?:from |import[ (])['"])[^'"]+/g, (name) => {
    // By its public name, so that a browser gets its own entry.
    if (name === '@quorate/raft') return 'quorate/raft';
    if (!modules.has(name)) return name;
    return `./${relative(dirname(file), join(folder, modules.get(name)))}`;
  });
}

/** The chunks of the client import no module of Node.js, so they also run in browsers. */
async function bundleLibraries() {
  // In a fresh clone, this file is loaded before the dependencies are installed.
  const { build } = await import('rolldown');
  await build({
    input: Object.fromEntries(
      Object.entries(bundled).map(([name, place]) => [
        place,
        fileURLToPath(import.meta.resolve(name)),
      ]),
    ),
    platform: 'neutral',
    resolve: { mainFields: ['module', 'main'] },
    external: [/^node:/, /^@quorate\/raft/],
    plugins: [notices],
    output: { dir: folder, chunkFileNames: 'shared/[name].js', keepNames: true, comments: false },
  });
}

/**
 * For Jest, which cannot require ES modules. Node.js and bundlers take the ES modules also for `require`, by the conditions
 * `module-sync` and `module`, so that a program has each class once.
 */
async function bundleCommonJs() {
  const { build } = await import('rolldown');
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const entries = Object.values(exports)
    .filter((entry) => entry.require !== undefined)
    .map((entry) => [basename(entry.require, '.cjs'), join(root, entry.default)]);
  await build({
    input: Object.fromEntries(entries),
    platform: 'node',
    external: [/^@nestjs\//, 'rxjs'],
    output: {
      dir: join(folder, 'commonjs'),
      format: 'cjs',
      strict: true,
      entryFileNames: '[name].cjs',
      chunkFileNames: 'shared/[name].cjs',
      comments: false,
    },
  });
}

function scriptsIn(directory) {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.[jt]s$/.test(name))
    .map((name) => join(directory, name));
}
