import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packBuiltPackage, temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { pathOf } from '../../entries.js';
import { compile, run, testCompiledPrograms } from './project.js';

const dir = temporaryFolder(afterAll);

beforeAll(async () => {
  const installed = join(dir, 'node_modules/quorate');
  mkdirSync(installed, { recursive: true });
  await run(installed, 'tar', '-xzf', packBuiltPackage(dir), '--strip-components=1');
  for (const peer of ['@nestjs', '@types', 'bullmq', 'rxjs', 'vitest']) {
    symlinkSync(pathOf(`node_modules/${peer}`), join(dir, 'node_modules', peer));
  }
});

describe.each(['module', 'commonjs'])('BullMQ in a project of the type %s', (type) => {
  const project = join(dir, type);

  beforeAll(async () => {
    mkdirSync(project);
    writeFileSync(join(project, 'package.json'), JSON.stringify({ type }));
    await compile(project, pathOf('node_modules/.bin/tsc'), 'vitest');
  });

  testCompiledPrograms(project);

  it.runIf(type === 'module')('the tests of the example pass in Vitest', async () => {
    const options = ['--globals', '--dir=src', '--testTimeout=40000'];
    await run(project, pathOf('node_modules/.bin/vitest'), 'run', ...options);
  });
});
