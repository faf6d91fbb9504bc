import 'reflect-metadata';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Logger, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Cron, ScheduleModule } from '@nestjs/schedule';
import { connect } from '@quorate/client';
import { Client, OncePerCluster, RaftModule } from '@quorate/nest';
import { temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';

const tokenOf = (name: string) => `${name}-3f9c0a7b1d2e4c5f6a8b3f9c0a7b1d2e`;
const scopes = {
  admin: 'operator',
  billing: 'writer:billing/',
  claims: 'writer:once/',
  viewer: 'reader',
};

class GuardedNode extends HostedNode {
  override fetch(path: string, init: RequestInit = {}): Promise<Response> {
    return super.fetch(path, { headers: { authorization: `Bearer ${tokenOf('admin')}` }, ...init });
  }
}

class Jobs {
  @Cron('0 3 * * *', { disabled: true, name: 'report' })
  @OncePerCluster('report')
  report() {
    return Promise.resolve('ran');
  }

  @Cron('0 3 * * *', { disabled: true, name: 'sweep', waitForCompletion: true })
  @OncePerCluster('sweep')
  sweep() {
    return Promise.resolve('ran');
  }
}

const tokensFile = join(temporaryFolder(afterAll), 'tokens');
let cluster: Cluster<GuardedNode>;
let node: GuardedNode;

beforeAll(async () => {
  const lines = Object.entries(scopes).map(
    ([name, scope]) => `${scope} ${tokenOf(name)} ${name}\n`,
  );
  writeFileSync(tokensFile, lines.join(''));
  cluster = await Cluster.prepare(GuardedNode, 1, { QUORATE_TOKENS_FILE: tokensFile });
  node = cluster.nodes[0]!;
  await node.start();
  await cluster.form();
});

afterAll(() => cluster[Symbol.asyncDispose]());

async function startApplication(user: keyof typeof scopes, prefix?: string) {
  const raft = RaftModule.forRoot({
    url: node.url,
    token: tokenOf(user),
    prefix,
    logEvents: false,
  });
  @Module({ imports: [ScheduleModule.forRoot(), raft], providers: [Jobs] })
  class App {}
  const errors: string[] = [];
  // A node that starts in this process replaces Nest's global logger.
  const spy = vi.spyOn(Logger.prototype, 'error').mockImplementation((text) => {
    errors.push(String(text));
  });
  onTestFinished(() => spy.mockRestore());
  const app = await NestFactory.createApplicationContext(App, { logger: false });
  let closed: Promise<void> | undefined;
  const close = () => (closed ??= app.close());
  onTestFinished(close);
  return { app, errors, close };
}

it('starts during an outage, and reports the jobs that its token forbids once it reaches the cluster', async () => {
  await node.stop();
  const { errors } = await startApplication('billing');
  expect(errors).toEqual([]);
  await node.start();
  await until('both errors', () => errors.length === 2);
  expect(errors.toSorted()).toEqual([
    expect.stringMatching(
      /^The job report cannot run.*'billing\/'.*option prefix.*'once\/jobs\/report\/'\.$/,
    ),
    expect.stringMatching(/^The job sweep cannot run.*'once\/jobs\/sweep\/' and 'jobs\/sweep'\.$/),
  ]);
});

it('reports a forbidden lock only for a job that takes one', async () => {
  const { app, errors } = await startApplication('claims');
  await until('an error', () => errors.length > 0);
  expect(await app.get(Jobs).report()).toBe('ran');
  expect(errors).toEqual([
    expect.stringContaining("sweep cannot run. Your token may not write 'jobs/sweep'"),
  ]);
});

it('reports a token that may only read', async () => {
  const { errors } = await startApplication('viewer');
  await until('both errors', () => errors.length === 2);
  expect(errors[0]).toContain('the role writer');
});

it('keeps its keys and claims below the prefix, and closes the whole client', async () => {
  await using admin = connect(node.url, { token: tokenOf('admin') });
  // The check of the token names this key, and must not change it.
  await admin.set('billing/jobs/sweep', 'kept');
  const { app, errors, close } = await startApplication('billing', 'billing/');
  await app.get(Client).set('open', 'yes');
  expect([await app.get(Jobs).sweep(), await app.get(Jobs).sweep()]).toEqual(['ran', undefined]);
  await close();
  const keys = [];
  for await (const { key } of admin.list('billing/')) keys.push(key.replace(/\d+$/, 'START'));
  expect(keys).toEqual(['billing/jobs/sweep', 'billing/once/jobs/sweep/START', 'billing/open']);
  expect(errors).toEqual([]);
  // The shared lease of the lock belongs to the client without the prefix.
  expect(await (await node.fetch('/leases')).json()).toMatchObject({ items: [] });
});

it('stops during an outage without an error about its jobs', async () => {
  await node.stop();
  const { errors, close } = await startApplication('billing');
  await close();
  expect(errors).toEqual([]);
});
