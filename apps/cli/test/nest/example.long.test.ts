import { cpSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, until } from '@quorate/test-kit';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { run } from '../installation.js';
import { exampleInstaller } from './install-example.js';
import { addWithKeys, Replica } from './replica.js';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const install = exampleInstaller();

describe.each([
  { name: '10', nest: 10, schedule: 4 },
  { name: '11', nest: 11, schedule: 6 },
  // The last release that orders hooks only by the distance of their module.
  { name: '12.7', nest: 12, schedule: 12, pinned: '12.7' },
  { name: '12', nest: 12, schedule: 12 },
])('with Nest $name', ({ nest, schedule, pinned }) => {
  let project: string;
  beforeAll(() => void (project = install(nest, schedule, pinned)));

  it('the tests of the example pass', () => {
    run('npm', ['test'], project);
  });

  it('the tests of libs/nest pass with the installed module and Express', () => {
    const tests = join(project, 'module-tests');
    cpSync(join(root, 'libs/nest/src'), tests, { recursive: true });
    const bull = ['bullmq@6', `@nestjs/bullmq@${Math.max(nest, 11)}`];
    run('npm', ['install', '--loglevel=error', '--no-audit', ...bull], project);
    if (nest < 12) {
      symlinkSync(join(root, 'node_modules/vitest'), join(project, 'node_modules/vitest'));
    }
    const client = 'node_modules/socket.io-client';
    symlinkSync(join(root, client), join(project, client));
    const helpers = ['dual-localhost', 'expiring-certificate', 'proxies', 'warnings'].map(
      (name) => [`@quorate/test-kit/${name}`, join(root, `tools/test-kit/${name}.ts`)] as const,
    );
    const alias = {
      '@quorate/raft': 'quorate/raft',
      '@quorate/settings': 'quorate/raft',
      '@quorate/queue': 'quorate/queue',
      ...Object.fromEntries(helpers),
      '@quorate/test-kit': join(root, 'tools/test-kit/index.mjs'),
    };
    const files = {
      'socket.io.ts': "export * from 'quorate/nest/socket.io';",
      'bullmq/index.ts': "export * from 'quorate/nest/bullmq';",
      'index.ts': "export * from 'quorate/nest';",
      'test/platform.ts': "export { ExpressAdapter as Adapter } from '@nestjs/platform-express';",
      'tsconfig.json':
        '{ "compilerOptions": { "target": "es2023", "experimentalDecorators": true } }',
      'vitest.config.mjs': `export default { test: { alias: ${JSON.stringify(alias)}, testTimeout: 60000, isolate: false } };`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(tests, name), text);
    run(process.execPath, [join(project, 'node_modules/vitest/vitest.mjs'), 'run'], tests);
  });

  it('without variables for a cluster, the example runs alone and keeps its stock', async () => {
    const port = await freePorts(2);
    const replica = new Replica(project, { PORT: `${port}`, HTTP_SERVER_PORT: `${port + 1}` });
    onTestFinished(() => replica.end('SIGKILL'));
    await until('a write succeeds', () => replica.request('x', { method: 'POST' }));
    await until('the job runs', () => replica.runs.length > 0);
    await replica.end('SIGTERM');
    replica.start();
    expect(await until('a read succeeds', () => replica.request('x'))).toBe(1);
  });

  it.runIf(nest === 11)(
    'after ten kills and ten pauses of the leader, no run is doubled and the stock is exact',
    async () => {
      const replicas = await startThree(project);
      const load = new AbortController();
      onTestFinished(() => load.abort());
      const keyed = addWithKeys(replicas, load.signal);
      let unkeyed = 0;
      const runs = () => replicas.flatMap((replica) => replica.runs);
      const leader = () => replicas.reduce((a, b) => (b.ledIn > a.ledIn ? b : a));

      for (let round = 0; round < 20; round++) {
        for (const replica of replicas) {
          await until('the replica answers', () => replica.request('keyed'));
        }
        const [victim, isKill, runsBefore] = [leader(), round % 2 === 0, runs().length];
        const survivor = replicas.find((replica) => replica !== victim)!;
        const adds = Array.from({ length: 20 }, () =>
          survivor.request('unkeyed', { method: 'POST' }),
        );
        await Promise.race(adds);
        if (isKill) await victim.end('SIGKILL');
        else victim.signal('SIGSTOP');
        expect(await Promise.all(adds)).not.toContain(null);
        unkeyed += adds.length;
        await until(
          'a new leader runs the job',
          () => leader() !== victim && runs().length > runsBefore,
        );
        if (isKill) victim.start();
        else victim.signal('SIGCONT');
      }

      load.abort();
      const expected = [await keyed, unkeyed];
      for (const replica of replicas) {
        expect([await replica.request('keyed'), await replica.request('unkeyed')]).toEqual(
          expected,
        );
      }
      await Promise.all(replicas.map((replica) => replica.end('SIGTERM')));
      expect(runs()).toEqual([...new Set(runs())]);
    },
  );
});

/** Their clocks differ by seconds. */
async function startThree(project: string): Promise<Replica[]> {
  const port = await freePorts(9);
  const members = [0, 1, 2].map((n) => `n${n}=127.0.0.1:${port + 3 + n}`);
  return [0, 2300, 2300].map((aheadMs, n) => {
    const replica = new Replica(project, {
      PORT: `${port + n}`,
      HTTP_SERVER_PORT: `${port + 6 + n}`,
      RAFT_NODE_ID: `n${n}`,
      RAFT_INITIAL_MEMBERS: members.join(),
      RAFT_VOLUME_DIR: `data/n${n}`,
      CLOCK_AHEAD_MS: `${aheadMs}`,
    });
    onTestFinished(() => replica.end('SIGKILL'));
    return replica;
  });
}
