import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Program, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { pathOf } from '../entries.js';

const usersTest = `
  import { createHook } from 'node:async_hooks';
  import { createRequire } from 'node:module';
  const { embed } = createRequire(${JSON.stringify(pathOf('package.json'))})('quorate/embed');

  // A garbage collection would hide the report.
  const kept = [];
  createHook({ init: (id, type, trigger, resource) => type === 'Quorate' && kept.push(resource) }).enable();

  test('reads', async () => {
    const app = await embed({ inMemory: true });
    await app.node.read(() => 1);
    await app.close();
    expect(kept).not.toEqual([]);
  }, 100_000);`;

it("`vitest --detectAsyncLeaks` does not report a read's captured context", async () => {
  const cwd = temporaryFolder(onTestFinished);
  writeFileSync(join(cwd, 'read.test.mjs'), usersTest);
  const args = ['run', '--globals', '--detectAsyncLeaks'];
  await using vitest = new Program(pathOf('node_modules/.bin/vitest'), args, { cwd });
  expect(await vitest.exit, vitest.output).toMatchObject({ code: 0 });
  expect(vitest.output).not.toMatch(/Quorate.* leaking/);
});
