import { existsSync, readFileSync } from 'node:fs';
import { notices } from './notices.js';

/** Rolldown reads no source map of its input. Without these, a program's map would end at a library's built JavaScript. */
export const librarySourceMaps = {
  name: 'library-source-maps',
  load: {
    filter: { id: { include: /\/dist\/.*\.js$/, exclude: /node_modules/ } },
    handler: (id) =>
      existsSync(`${id}.map`)
        ? { code: readFileSync(id, 'utf8'), map: readFileSync(`${id}.map`, 'utf8') }
        : null,
  },
};

/**
 * How a program is bundled. Most of the time that one needs to start would go into finding and reading
 * the modules of its libraries.
 */
export const program = {
  platform: 'node',
  plugins: [notices, librarySourceMaps],
  // No comments with the paths of the source files.
  experimental: { attachDebugInfo: 'none' },
  // On a busy machine, each plugin would be reported as slow.
  checks: { bundlerTimings: false },
  output: {
    cleanDir: true,
    // Errors and NestJS show the names of classes.
    keepNames: true,
    // Less to read at each start. Stack traces stay readable without the source map.
    charset: 'ascii',
    comments: false,
    sourcemap: true,
  },
};
