import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { build } from 'vite';
import { expect, onTestFinished, test } from 'vitest';
import { workerEntry } from '../worker-entry.config.js';

test("the build fails if a lazy chunk imports a worker's entry", async () => {
  const root = temporaryFolder(onTestFinished);
  const files = {
    'index.html': '<script type="module" src="./main.js"></script>',
    'main.js': "import url from './worker.js?entry-url'; new Worker(url);",
    'worker.js': "import { state } from './state.js'; postMessage(state); import('./lazy.js');",
    'lazy.js': "import { state } from './state.js'; postMessage(state);",
    'state.js': 'export const state = new Map();',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  const built = build({ root, logLevel: 'silent', plugins: [workerEntry('page')] });
  await expect(built).rejects.toThrow("imports the worker's entry");
});
