// Fills the folder `built`. All entries are bundled together, so the code and the types have each class once.
import { cp, writeFile } from 'node:fs/promises';
import { builtinModules } from 'node:module';
import { basename, join } from 'node:path';
import { notices } from '../tools/rolldown/notices.js';
import { program } from '../tools/rolldown/program.js';
import { bundledTypes } from './bundled-types.js';
import { borrowedTypes, entries, entriesWithBrowser, pathOf } from './entries.js';

const dir = pathOf('built');

/** The programs lie beside each other as in `apps`, because they find each other by relative paths. */
const programs = {
  name: 'programs',
  async writeBundle() {
    const server = entries.server.code;
    const filter = (path) => !path.endsWith('.map') && path !== server;
    await cp(pathOf('apps/cli/bin'), join(dir, 'cli/bin'), { recursive: true });
    for (const name of ['cli', 'dashboard', 'node', 'playground', 'supervisor']) {
      await cp(pathOf(`apps/${name}/dist`), join(dir, name, 'dist'), { recursive: true, filter });
    }
    // The package needs no second copy of the node in a single file.
    await writeFile(join(dir, 'node/dist/main.js'), "import './split/main.js';\n");
  },
};

/**
 * The types for `require` refer to those for `import`. With a copy, a class with private members would be two different
 * types in a project that has both kinds of modules.
 */
const commonJsTypes = {
  name: 'commonjs-types',
  generateBundle() {
    for (const name of Object.keys(entries)) {
      const source =
        '// @ts-ignore These are only types. `require` gets a file that it can load.\n' +
        `export * from './${basename(name)}.js';\n`;
      this.emitFile({ type: 'asset', fileName: `${name}.d.cts`, source });
    }
  },
};

/** The library uses the global `Buffer` of Node.js, which a browser lacks. */
const bufferImport = {
  name: 'buffer-import',
  transform: {
    filter: { id: /libs[\\/](raft|raft-sim|typed)[\\/]dist[\\/].*\.js$/, code: /\bBuffer\b/ },
    handler: (source) =>
      `import { Buffer } from ${JSON.stringify(pathOf('packaging/buffer.js'))};\n${source}`,
  },
};

const inputOf = (modules, part) =>
  Object.fromEntries(Object.entries(modules).map(([name, files]) => [name, files[part]]));

const peers = [/^@nestjs\//, /^bullmq$/, /^rxjs$/, /^socket\.io(-adapter)?$/];

const shared = {
  // Adds no import of Node.js to the chunks that browsers load.
  platform: 'neutral',
  resolve: { mainFields: ['module', 'main'] },
  external: [/^node:/, ...builtinModules, ...peers],
  experimental: program.experimental,
  checks: program.checks,
};
const code = { dir, keepNames: true, comments: false };

export default [
  {
    ...shared,
    input: {
      ...inputOf(entriesWithBrowser, 'code'),
      // A browser replaces the first of each pair: see `browser` in the root's package.json.
      'raft/buffer': pathOf('packaging/buffer.js'),
      'raft/buffer.browser': pathOf('packaging/buffer.browser.js'),
      'raft/platform': pathOf('libs/raft/dist/platform.js'),
      'raft/platform.browser': pathOf('libs/raft/dist/platform.browser.js'),
    },
    plugins: [
      notices,
      bufferImport,
      bundledTypes(inputOf(entriesWithBrowser, 'types'), peers, borrowedTypes),
      programs,
    ],
    output: { ...code, cleanDir: true, chunkFileNames: 'shared/[name].js' },
  },
  // For Jest, which cannot require ES modules. Node.js and bundlers take the ES modules also for `require`, by the
  // conditions `module-sync` and `module`, so that a program has each class once.
  {
    ...shared,
    input: inputOf(entries, 'code'),
    plugins: [commonJsTypes],
    output: {
      ...code,
      format: 'cjs',
      strict: true,
      entryFileNames: '[name].cjs',
      chunkFileNames: 'shared/[name].cjs',
    },
  },
];
