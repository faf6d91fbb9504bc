// What each folder may import. The linter's rules are made from the table below.
import { readdirSync } from 'node:fs';

const addons = readdirSync(new URL('../../libs/addons', import.meta.url));
const features = readdirSync(new URL('../../apps/dashboard/src/features', import.meta.url));

const never = (group, message) => ({ group, message });

/** Of this repository's projects, a folder imports only these. */
const only = (...names) =>
  never(
    ['@quorate/**', ...names.flatMap((name) => [`!@quorate/${name}`, `!@quorate/${name}/**`])],
    `Of the other projects, this folder may import ${names.length > 0 ? `only ${names.join(', ')}` : 'none'}.`,
  );

const inBrowsers = never(['node:*', 'node:*/*'], 'Browsers run this folder too.');

const withAnyPath = {
  ...never(
    ['node:fs', 'fs'],
    'On Windows, several versions of Node.js do nothing or crash if the path is not ASCII (nodejs/node issues 61067 and 61878). Use unlinkSync, or node:fs/promises.',
  ),
  importNames: ['rmSync', 'cpSync'],
};

/** Each layer is a list of folders, which import no folder of a later layer. */
function layers(root, order) {
  return order.slice(0, -1).flatMap((folders, position) => {
    const later = order.slice(position + 1).flat();
    const rule = never(
      later.map((folder) => `../**/${folder}/**`),
      `A layer imports only the layers before it: ${order.map((layer) => layer.join(', ')).join('; then ')}.`,
    );
    return folders.map((folder) => [`${root}/${folder}`, rule]);
  });
}

const each = (root, folders, rule) => folders.map((folder) => [`${root}/${folder}`, rule]);

/** Each row has a folder and its rules. They also hold for all folders inside it. */
const table = [
  ...['apps', 'libs', 'packaging', 'tools'].map((folder) => [folder, withAnyPath]),
  [
    'libs/raft',
    only(),
    never(['**/{raft-sim,typed}/**'], 'The library knows neither its simulator nor typed state.'),
  ],
  ['libs/raft/src/core', never(['../**'], 'core/ imports only core/.')],
  ...layers('libs/raft/src', [
    ['core'],
    ['codec', 'values', 'storage', 'transport'],
    ['replica'],
    ['driver'],
    ['cluster'],
    ['node'],
    ['testing'],
  ]),
  // Browsers run only parts of storage/ and transport/. browser.test.ts checks those parts.
  ...each(
    'libs/raft/src',
    ['core', 'codec', 'values', 'replica', 'driver', 'cluster', 'node'],
    inBrowsers,
  ),
  [
    'libs/typed',
    // Not with `only`: in Oxlint, an exception of one rule also overrides the folder's other rules.
    never(
      ['@quorate/**', '../**/raft/**', '!@quorate/raft', '!@quorate/raft/typed-support'],
      "Typed state imports only the Raft library's public API and typed-support.",
    ),
    inBrowsers,
  ],
  ['libs/raft-sim', only('raft', 'typed')],
  ['libs/contract', only(), inBrowsers],
  ['libs/http', only('contract')],
  ['libs/system', only('contract')],
  ['libs/settings', only('contract', 'http', 'raft', 'system')],
  ['libs/client', only('contract'), inBrowsers],
  ...layers('libs/client/src', [
    ['time'],
    ['arguments', 'failures'],
    ['http'],
    ['routing'],
    ['keys', 'ordering', 'scope', 'watch'],
    ['batching', 'coordination', 'limits'],
    ['direct'],
  ]),
  [
    'libs/addons',
    only('client', 'system/text', ...addons),
    never(['**/src/**', '**/dist/**'], 'Import an entry of the other project.'),
  ],
  ...each('libs/addons', ['queue', 'job-admin', 'topic', 'stores', 'transfer'], inBrowsers),
  ['libs/kv', only('contract', 'raft'), inBrowsers],
  ['libs/services', only('contract', 'http', 'kv', 'raft'), inBrowsers],
  [
    'libs/embed',
    never(
      ['@quorate/{nest,node}', '@nestjs/*', 'fastify', 'socket.io'],
      'An embedded node loads no framework: the application passes the server in.',
    ),
  ],
  [
    'libs/nest',
    only('client', 'embed', 'raft', 'typed', 'settings', 'queue', 'bullmq', 'socket.io'),
  ],
  ['apps/node', never(['@quorate/{supervisor,dashboard}'], 'A node runs without them.')],
  ...each(
    'apps/node/src',
    ['access', 'config'],
    never(['../*/**', '!../access/*'], 'The other folders import access/ and config/.'),
  ),
  [
    'apps/supervisor',
    never(['@quorate/{raft,typed}'], 'The supervisor is outside of the cluster.'),
  ],
  ['apps/playground/src', inBrowsers],
  ['apps/dashboard', only('client', 'contract', 'job-admin', 'topic', 'transfer')],
  ...layers('apps/dashboard/src', [
    ['actions', 'api', 'history', 'state', 'ui'],
    ['features'],
    ['app'],
  ]),
  [
    'apps/dashboard/src/features',
    never(
      features.map((feature) => `../**/${feature}/*/**`),
      'Of another feature, import only the files that are directly in its folder.',
    ),
  ],
];

const unrestricted = [
  '**/*.test.{ts,mjs}',
  '**/{test,test-kit}/**',
  '**/vite*.config.ts',
  // A project's platform.ts wraps the functions of Node.js, and a browser replaces that file.
  '**/src/platform.ts',
  // These folders simulate the store, and are not in the package.
  'libs/raft-sim/src/{store,planted}/**',
];

/**
 * Of the entries that match a file, Oxlint uses only the last. So inner folders come last, and
 * repeat the outer folders' rules.
 * @type {import('oxlint').OxlintOverride[]}
 */
export const importRules = [...new Set(table.map(([folder]) => folder))].sort().map((folder) => {
  const patterns = table.flatMap(([outer, ...rules]) =>
    `${folder}/`.startsWith(`${outer}/`) ? rules : [],
  );
  return {
    files: [`${folder}/**/*.{ts,js,mjs,svelte}`],
    excludeFiles: unrestricted,
    rules: { 'no-restricted-imports': ['error', { patterns }] },
  };
});
