import { createRequire } from 'node:module';
import { sharedTestOptions } from '@quorate/test-kit/vitest';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { gzip } from '../../tools/rolldown/gzip.js';
import { uplotLocale } from '../../tools/rolldown/uplot-locale.js';
import { raftSource } from './raft-source.config.js';
import { workerEntry } from './worker-entry.config.js';

// The libraries use the global Buffer of Node.js.
const buffer: [string, string] = [createRequire(import.meta.url).resolve('buffer/'), 'Buffer'];
const transform = { inject: { Buffer: buffer } };

export default defineConfig({
  plugins: [workerEntry('page'), svelte(), raftSource, uplotLocale, gzip],
  // The page works from any folder of any server.
  base: './',
  build: {
    target: 'es2023',
    license: { fileName: 'NOTICES.md' },
    // Preloading needs a document, which the worker does not have.
    modulePreload: false,
    // The lab with its editor is large, but is loaded only when it is opened.
    chunkSizeWarningLimit: 600,
    // The first load has few scripts, because many small ones are larger when compressed.
    rolldownOptions: {
      transform,
      output: {
        codeSplitting: {
          groups: [
            // Must match every module that both use, or the build fails.
            {
              name: 'shared',
              tags: ['$initial'],
              test: /[\\/](zod|contract)[\\/]|package\.json|playground.src.protocol|preload-helper|scripts.progress\./,
            },
            { name: 'page', tags: ['$initial'], test: /apps.(dashboard|playground.src.page)/ },
            // Keeps what lazy chunks import out of the worker's entry.
            { name: 'cluster', tags: ['$initial'], test: /playground.src.cluster.player/ },
          ],
        },
      },
    },
  },
  // The lab's sandbox can load nothing, so its worker is one script.
  worker: { format: 'iife', rolldownOptions: { transform } },
  // The lab's checker creates many short-lived objects. A larger young generation copies fewer.
  test: { ...sharedTestOptions, execArgv: ['--max-semi-space-size=64'] },
});
