import { fileURLToPath } from 'node:url';

/** @param {string} path relative to the root of the repository */
export const pathOf = (path) => fileURLToPath(new URL(`../${path}`, import.meta.url));

/** @param {string} path of a built module, without its extension */
const built = (path) => ({ code: pathOf(`${path}.js`), types: pathOf(`${path}.d.ts`) });

/** The built module behind each of the `exports` of the root's package.json. */
export const entries = {
  client: built('libs/client/dist/index'),
  queue: built('packaging/queue'),
  bullmq: built('libs/addons/bullmq/dist/index'),
  stores: built('libs/addons/stores/dist/index'),
  topic: built('libs/addons/topic/dist/index'),
  'socket.io': built('libs/addons/socket.io/dist/index'),
  raft: built('packaging/raft'),
  'raft/simulation': built('libs/raft-sim/dist/index'),
  'raft/testing': built('libs/raft/dist/testing/index'),
  embed: built('libs/embed/dist/index'),
  server: { code: pathOf('apps/node/dist/server.js'), types: pathOf('apps/node/server.d.ts') },
  nest: built('libs/nest/dist/index'),
  'nest/bullmq': built('libs/nest/dist/bullmq/index'),
  'nest/socket.io': built('libs/nest/dist/socket.io'),
};

/** A browser gets `raft/browser` for `quorate/raft`. */
export const entriesWithBrowser = { ...entries, 'raft/browser': built('packaging/raft-browser') };

/** The entries whose types an entry also exports, because its signatures use them. */
export const borrowedTypes = {
  queue: ['client'],
  bullmq: ['client'],
  stores: ['client'],
  topic: ['client'],
  'socket.io': ['client'],
  'raft/simulation': ['raft'],
  'raft/testing': ['raft'],
  embed: ['client', 'raft'],
  server: ['embed', 'client', 'raft'],
  nest: ['embed', 'client', 'raft', 'queue'],
  'nest/socket.io': ['socket.io'],
};
