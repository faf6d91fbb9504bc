import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, Program, temporaryFolder, until } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { run } from '../installation.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const nestNew =
  '--yes @nestjs/cli@12 new shop --package-manager npm --skip-git --no-interactive --skip-skills';

const shopModule = `
import { Controller, Get, Injectable, Module, Post } from '@nestjs/common';
import { Cron, ScheduleModule } from '@nestjs/schedule';
import { Client, OncePerCluster, RaftModule, Replicated } from 'quorate/nest';

class Visits extends Replicated({ count: 0 }, { add: (state) => ++state.count }, { name: 'visits' }) {}

@Injectable()
class Report {
  #text = 'the job has run';

  @Cron('* * * * * *')
  @OncePerCluster('job')
  print() {
    console.log(this.#text);
  }
}

@Controller('visits')
class VisitsController {
  constructor(private readonly db: Client, private readonly visits: Visits) {}

  @Post()
  async add() {
    return [await this.db.increment('visits'), await this.visits.add()];
  }

  @Get()
  count() {
    return this.visits.read(({ count }) => count);
  }
}

@Module({
  imports: [RaftModule.forRoot({ store: true }), RaftModule.forFeature([Visits]), ScheduleModule.forRoot()],
  controllers: [VisitsController],
  providers: [Report],
})
export class ShopModule {}
`;

/** Observe sends telemetry even with placeholder keys, so this fails unless it can redirect that to `endpoint`. */
function addShop(project: string, endpoint: string): void {
  const path = join(project, 'src/app.module.ts');
  const text = readFileSync(path, 'utf8').replace(
    /^ *ObserveModule\.forRoot\(\{/m,
    `ShopModule, $& endpoint: '${endpoint}',`,
  );
  expect(text).toContain(endpoint);
  writeFileSync(path, `import { ShopModule } from './shop.module.js';\n${text}`);
  writeFileSync(join(project, 'src/shop.module.ts'), shopModule);
}

it('a default project from nest new serves requests, runs a job, and keeps its keys and its state over a restart', async () => {
  const port = await freePorts(2);
  let reports = 0;
  const collector = createServer((request, response) => {
    reports++;
    request.resume().on('end', () => response.end('{}'));
  });
  onTestFinished(() => void collector.close());
  await once(collector.listen(port + 1, '127.0.0.1'), 'listening');

  const dir = temporaryFolder(onTestFinished);
  const file = run('npm', ['pack', '--silent', '--pack-destination', dir], root).trim();
  run('npx', nestNew.split(' '), dir);
  const project = join(dir, 'shop');
  run('npm', ['install', join(dir, file), '@nestjs/schedule@12'], project);
  addShop(project, `http://127.0.0.1:${port + 1}`);
  run('npm', ['run', 'build'], project);

  const env = { PORT: `${port}` };
  const request = async (method: string) =>
    (await fetch(`http://127.0.0.1:${port}/visits`, { method })).json();
  for (const count of [1, 2]) {
    await using app = Program.node(['dist/main.js'], { cwd: project, env });
    await app.printed('the job has run');
    await until('the server listens', async () => (await fetch(`http://127.0.0.1:${port}`)).ok);
    expect(await request('POST')).toEqual([count, count]);
    expect(await request('GET')).toBe(count);
    await until('Observe reports to the mock', () => reports > 0);
  }
});
