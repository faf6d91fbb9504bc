import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';

it('without a Chromium in PATH, `npx playwright test` starts the one that `npm test` installs', () => {
  const folder = temporaryFolder(onTestFinished);
  const env = { PATH: folder, TMPDIR: folder, PLAYWRIGHT_BROWSERS_PATH: join(folder, 'browsers') };
  const node = (...args: string[]) =>
    spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' }).stdout.trim();
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));

  // `npm test` installs only this program, and not Playwright's headless shell.
  const browser = node('-p', "require('@playwright/test').chromium.executablePath()");
  const started = join(folder, 'started');
  mkdirSync(dirname(browser), { recursive: true });
  writeFileSync(browser, `#!/bin/sh\n[ "$1" = --version ] || : > '${started}'`, { mode: 0o755 });

  writeFileSync(
    join(folder, 'playwright.config.mjs'),
    `import e2e from ${JSON.stringify(join(root, 'e2e/playwright.config.ts'))};
    export default { use: e2e.use };`,
  );
  writeFileSync(
    join(folder, 'browser.spec.mjs'),
    `import { test } from '@playwright/test';
    test('needs a browser', ({ browser }) => {});`,
  );
  const output = node('node_modules/@playwright/test/cli.js', 'test');
  expect(existsSync(started), output).toBe(true);
});
