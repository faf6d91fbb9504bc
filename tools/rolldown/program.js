import { notices } from './notices.js';

/**
 * How a program is bundled. Most of the time that one needs to start would go into finding and reading
 * the modules of its libraries.
 */
export const program = {
  platform: 'node',
  plugins: [notices],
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
