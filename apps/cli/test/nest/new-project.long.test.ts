import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '../installation.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const nestNew =
  '--yes @nestjs/cli@12 new shop --package-manager npm --skip-git --no-interactive --no-observe --skip-skills';

const main = `
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Client, RaftModule, RaftService, Replicated } from 'quorate/nest';

class Visits extends Replicated({ count: 0 }, { add: (state) => ++state.count }, { name: 'visits' }) {}

@Module({ imports: [RaftModule.forRoot({ store: true }), RaftModule.forFeature([Visits])] })
class ShopModule {}

const app = await NestFactory.create(ShopModule, { logger: false });
await app.init();
await app.get(RaftService).ready();
console.log(\`start \${await app.get(Client).increment('starts')}, visit \${await app.get(Visits).add()}\`);
await app.close();
`;

it('a project from nest new builds with the package, and keeps its keys and its state over a restart', () => {
  const dir = temporaryFolder(onTestFinished);
  const file = run('npm', ['pack', '--silent', '--pack-destination', dir], root).trim();
  run('npx', nestNew.split(' '), dir);
  const project = join(dir, 'shop');
  run('npm', ['install', join(dir, file)], project);
  writeFileSync(join(project, 'src/main.ts'), main);
  run('npm', ['run', 'build'], project);

  expect(run('node', ['dist/main.js'], project)).toContain('start 1, visit 1');
  expect(run('node', ['dist/main.js'], project)).toContain('start 2, visit 2');
});
