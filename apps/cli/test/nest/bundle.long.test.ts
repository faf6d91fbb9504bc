import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, until } from '@quorate/test-kit';
import { build, type OutputOptions } from 'rolldown';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { run } from '../installation.js';
import { exampleInstaller } from './install-example.js';
import { program, Replica } from './replica.js';

const install = exampleInstaller();
let project: string;
beforeAll(() => void (project = install(11, 6)));

/** Nest loads these only if an application uses them. */
const optional = /^(@nestjs\/microservices|class-(validator|transformer))/;

/** Each gives the classes other names, like the bundles of three releases. */
const minifiers: NonNullable<OutputOptions['minify']>[] = [true, { compress: false }, false];

it('as bundles that are minified in different ways, replicas of the example share their stock and double no run', async () => {
  const input = join(project, 'program.js');
  writeFileSync(input, program);
  const port = await freePorts(9);
  const members = minifiers.map((_, n) => `n${n}=127.0.0.1:${port + 3 + n}`);
  const replicas: Replica[] = [];
  for (const [n, minify] of minifiers.entries()) {
    // Outside of the project, so that a bundle cannot load the installed packages.
    const dir = join(project, '..', `n${n}`);
    mkdirSync(dir);
    const file = join(dir, 'bundle.cjs');
    const output = { file, format: 'cjs', minify, codeSplitting: false } as const;
    await build({ input, platform: 'node', external: optional, logLevel: 'silent', output });
    const env = {
      PORT: `${port + n}`,
      HTTP_SERVER_PORT: `${port + 6 + n}`,
      RAFT_NODE_ID: `n${n}`,
      RAFT_INITIAL_MEMBERS: members.join(),
    };
    const replica = new Replica(dir, env, [file]);
    onTestFinished(() => replica.end('SIGKILL'));
    replicas.push(replica);
  }

  for (const replica of replicas) {
    await until('the replica answers', async () => (await replica.request('x')) !== null);
  }
  for (const [n, replica] of replicas.entries()) {
    expect(await replica.request('x', { method: 'POST' })).toBe(n + 1);
  }
  const runs = () => replicas.flatMap((replica) => replica.runs);
  const before = runs().length;
  await until('ten more runs', () => runs().length >= before + 10);
  await Promise.all(replicas.map((replica) => replica.end('SIGTERM')));
  expect(runs()).toEqual([...new Set(runs())]);
});

it('the client loads after webpack has minified it', () => {
  // The minifier of this version has written invalid code for `update`.
  run('npm', ['install', '--loglevel=error', '--no-audit', 'webpack@5.114.3'], project);
  writeFileSync(
    join(project, 'client.mjs'),
    `import { Client } from 'quorate/client'; console.log(typeof Client.prototype.update);`,
  );
  const pack = `require('webpack')(
    { mode: 'production', target: 'node', entry: './client.mjs', output: { filename: 'client.cjs' } },
    (error, stats) => console.log(error ?? stats.toString('errors-only')),
  )`;
  expect(run(process.execPath, ['-e', pack], project).trim()).toBe('');
  expect(run(process.execPath, ['dist/client.cjs'], project)).toBe('function\n');
});
