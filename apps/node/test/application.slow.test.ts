import 'reflect-metadata';
import { EventEmitter, once } from 'node:events';
import { Controller, Get, Module, type ModuleMetadata } from '@nestjs/common';
import { APP_GUARD, NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { Cron, ScheduleModule } from '@nestjs/schedule';
import { connect } from '@quorate/client';
import { Client, OncePerCluster, RaftModule, Replicated } from '@quorate/nest';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { serve } from '../src/server.js';

class Stock extends Replicated({ n: 0 }, { add: (state) => ++state.n }, { name: 'stock' }) {}

async function start(metadata: ModuleMetadata) {
  @Module(metadata)
  class App {}
  const options = { logger: false, abortOnError: false } as const;
  const app = await NestFactory.create(App, new FastifyAdapter(), options);
  onTestFinished(() => app.close());
  await app.listen(0, '127.0.0.1');
  return app;
}

it('an application and a plain node form a cluster, whose server is apart from the guards of the application', async () => {
  const cluster = await Cluster.prepare(HostedNode, 2);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const [place, plain] = cluster.nodes as [HostedNode, HostedNode];
  const RAFT_INITIAL_MEMBERS = cluster.nodes.map((n) => `${n.id}=127.0.0.1:${n.raftPort}`).join();
  @Controller()
  class Shop {
    @Get()
    get() {
      return 'open';
    }
  }
  const variables = place.environment({ RAFT_INITIAL_MEMBERS });
  const app = await start({
    imports: [
      RaftModule.forRoot({ store: true, server: serve(), variables }),
      RaftModule.forFeature([Stock]),
    ],
    controllers: [Shop],
    providers: [{ provide: APP_GUARD, useValue: { canActivate: () => false } }],
  });
  await plain.start({ RAFT_INITIAL_MEMBERS });

  await eventually(() => app.get(Stock).withKey('first').add());
  await app.get(Client).set('a', '1');
  expect((await fetch(await app.getUrl())).status).toBe(403);
  for (const node of [place, plain]) {
    expect(await (await node.fetch('/kv/a')).text()).toBe('1');
    expect(await success(node.fetch('/states/stock'))).toMatchObject({ preview: '{n: 1}' });
  }
  await success(place.fetch('/openapi.json'));
  expect(z.toJSONSchema(z.globalRegistry).schemas).toEqual({});
});

it('with url, one replica runs each period of a job, and none during an earlier run', async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const { url } = cluster.nodes[0]!;
  const slowRun = new EventEmitter();
  class Jobs {
    @Cron('* * * * * *', { disabled: true, timeZone: 'UTC', waitForCompletion: true })
    @OncePerCluster('job')
    async run(isSlow = false) {
      slowRun.emit('begun');
      if (isSlow) await once(slowRun, 'end');
      return 'ran';
    }
  }
  const replica = async () => {
    const imports = [RaftModule.forRoot({ url }), ScheduleModule.forRoot()];
    return (await start({ imports, providers: [Jobs] })).get(Jobs);
  };
  const [a, b] = [await replica(), await replica()];
  onTestFinished(() => void vi.useRealTimers());
  const at = (time: string, jobs: Jobs, isSlow?: boolean) => {
    vi.setSystemTime(`2030-01-01T${time}Z`);
    return jobs.run(isSlow);
  };

  expect([await at('10:00:00', a), await at('10:00:00.700', b)]).toEqual(['ran', undefined]);
  const slow = at('10:00:01', b, true);
  await once(slowRun, 'begun');
  expect(await at('10:00:02', a)).toBeUndefined();
  slowRun.emit('end');
  expect([await slow, await at('10:00:03', a)]).toEqual(['ran', 'ran']);
  await using db = connect(url);
  expect(await db.count('once/jobs/job/')).toBe(4);
});
