import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packBuiltPackage, temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compile, run, testCompiledPrograms } from './project.js';

const dir = temporaryFolder(afterAll);
let archive: string;
beforeAll(() => void (archive = packBuiltPackage(dir)));

/** A CommonJS project without a client of Redis. Without hoisting, a package finds only what it declares. */
async function installWithPnpm(project: string, nest: number, ...others: string[]): Promise<void> {
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  const pnpm = ['--yes', 'pnpm@10', 'add', '--config.hoist=false', '--ignore-scripts'];
  const ofNest = [`@nestjs/common@${nest}`, `@nestjs/core@${nest}`, `@nestjs/testing@${nest}`];
  await run(project, 'npx', ...pnpm, archive, ...ofNest, '@nestjs/bullmq@11', ...others);
}

describe.each([
  { bullmq: '6.2.0', nest: 10 },
  { bullmq: 'latest', nest: 11 },
])('with pnpm, bullmq $bullmq and Nest $nest', ({ bullmq, nest }) => {
  const project = join(dir, bullmq);
  const tool = (name: string) => join(project, 'node_modules/.bin', name);

  beforeAll(async () => {
    const tools = ['typescript@5', '@types/node@26', 'jest@30', '@types/jest@30'];
    await installWithPnpm(project, nest, `bullmq@${bullmq}`, ...tools);
    await compile(project, tool('tsc'), 'jest');
  });

  testCompiledPrograms(project);

  it('the tests of the example pass in Jest, which ends by itself', async () => {
    const output = await run(project, tool('jest'), '--testTimeout=40000', 'dist/app.spec.js');
    expect(output).not.toMatch(/did not exit|console\./);
  });
});

it('with bullmq 5, both entries load, and their first use names the version that they need', async () => {
  const project = join(dir, '5');
  await installWithPnpm(project, 11, 'bullmq@5');
  for (const extension of ['js', 'cjs']) {
    const script = `const load = (name) => require('./node_modules/quorate/built/' + name + '.${extension}');
      const { throws } = require('node:assert');
      const [{ createBackend }, { QuorateBullModule }] = [load('bullmq'), load('nest/bullmq')];
      throws(() => QuorateBullModule.forRoot(), /6\\.2/);
      load('embed').embed({ inMemory: true }).then((node) => {
        throws(() => createBackend(node.db), /6\\.2/);
        return node.close();
      });`;
    await run(project, process.execPath, '-e', script);
  }
});
