import { once } from 'node:events';
import { join } from 'node:path';
import {
  BullModule,
  getFlowProducerToken,
  getQueueToken,
  InjectQueue,
  Processor,
  QueueEventsHost,
  QueueEventsListener,
  WorkerHost,
} from '@nestjs/bullmq';
import {
  Controller,
  type DynamicModule,
  Get,
  Inject,
  Injectable,
  type INestApplicationContext,
  type Provider,
  type Type,
} from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { freePorts, temporaryFolder, until } from '@quorate/test-kit';
import { type FlowProducer, type Job, Queue, QueueEvents, Worker } from 'bullmq';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Host } from '../hosts/host.js';
import { Client, RaftModule, RaftService } from '../index.js';
import { start, twoPlaces } from '../test/application.js';
import { QuorateBullModule } from './index.js';

/** What an application still has from Redis. */
const connection = { path: join(temporaryFolder(afterAll), 'no-redis') };

@Processor('mail')
class Mailer extends WorkerHost {
  process(job: Job): Promise<string> {
    return Promise.resolve(`sent to ${job.name}`);
  }
}

@QueueEventsListener('mail')
class Listener extends QueueEventsHost {}

const providers = [Mailer, Listener];
const mailModules = () => [BullModule.registerQueue({ name: 'mail' }), QuorateBullModule.forRoot()];
const mailOf = (app: INestApplicationContext) => app.get<Queue>(getQueueToken('mail'));
const resultOf = (app: INestApplicationContext, job: Job): Promise<unknown> =>
  job.waitUntilFinished(app.get(Listener).queueEvents);

/**
 * An application that fails to be created cannot be closed, and its connections would serve the
 * queues of later tests.
 */
function startOrCleanUp(imports: DynamicModule[], providers: Provider[] = []) {
  const raft = RaftModule.forTest();
  const useFactory = (host: Host) =>
    onTestFinished(async () => {
      await Promise.all([...host.clientUsers].map((user) => user.close()));
      await host.close(0);
    });
  // These tests also run against the installed package, which does not export the class.
  const inject = (raft.exports as Type[]).filter(({ name }) => name === 'Host');
  const cleanup = { provide: 'cleanup', inject, useFactory };
  return start({ imports: [raft, ...imports], providers: [cleanup, ...providers] });
}

it.each(['first', 'last'])(
  'runs jobs and flows with the shared options, if RaftModule comes %s',
  async (place) => {
    class Settings {
      createSharedConfiguration = () => ({ connection, defaultJobOptions: { attempts: 7 } });
    }
    const imports = [
      RaftModule.forTest(),
      QuorateBullModule.forRootAsync({ useClass: Settings }),
      BullModule.registerQueueAsync({ name: 'mail', useFactory: () => ({ connection }) }),
      BullModule.registerFlowProducer({ name: 'flows' }),
    ];
    if (place === 'last') imports.reverse();
    const { app } = await start({ imports, providers });
    const job = await mailOf(app).add('ann', {});
    expect([await resultOf(app, job), job.opts.attempts]).toEqual(['sent to ann', 7]);
    const flow = await app
      .get<FlowProducer>(getFlowProducerToken('flows'))
      .add({ name: 'all', queueName: 'mail', children: [{ name: 'bob', queueName: 'mail' }] });
    expect(await resultOf(app, flow.job)).toBe('sent to all');
  },
);

it('gives a named configuration only to the queues that name it', async () => {
  const imports = [
    RaftModule.forTest(),
    QuorateBullModule.forRoot({ keyPrefix: 'shop/' }),
    QuorateBullModule.forRoot('other', { keyPrefix: 'other/', connection }),
    BullModule.registerQueue({ name: 'mail', configKey: 'other' }),
  ];
  const { app } = await start({ imports });
  const own = new Queue('mail', { connection });
  await Promise.all([mailOf(app).add('ann', {}), own.add('bob', {})]);
  expect(await own.getWaiting()).toMatchObject([{ name: 'bob' }]);
  expect(await app.get(Client).count('other/bullmq/')).toBeGreaterThan(0);
  await own.close();
});

describe('a leftover connection beside a configKey', () => {
  const mail = { name: 'mail', configKey: 'other' };
  const startWith = (keyPrefix: string, queue: DynamicModule, providers: Provider[] = []) => {
    const imports = [
      QuorateBullModule.forRoot({ keyPrefix: 'shop/' }),
      QuorateBullModule.forRoot('other', { keyPrefix }),
      queue,
    ];
    return startOrCleanUp(imports, providers);
  };
  @Processor('mail', { connection } as object)
  class Connected extends Mailer {}

  it.each([
    ['registerQueue', BullModule.registerQueue({ ...mail, connection }), []],
    [
      'registerQueueAsync',
      BullModule.registerQueueAsync({
        ...mail,
        useFactory: () => ({ connection, sharedConnection: true }),
      }),
      [],
    ],
    ['registerFlowProducer', BullModule.registerFlowProducer({ ...mail, connection }), []],
    ['@Processor', BullModule.registerQueue(mail), [Connected]],
  ])('in %s fails the startup, and says where the stored jobs are', async (_, queue, providers) => {
    await expect(startWith('other/', queue, providers)).rejects.toThrow(
      /configuration 'other'.* are under 'shop\/bullmq\/'\. Remove connection/,
    );
  });

  it('is ignored if both configurations have the same prefix', async () => {
    const queue = BullModule.registerQueue({ ...mail, connection });
    const { app } = await startWith('shop/', queue, providers);
    expect(await resultOf(app, await mailOf(app).add('ann', {}))).toBe('sent to ann');
  });
});

describe('a queue with two Redis servers', () => {
  const eu = { connection: { path: `${connection.path}-eu` } };
  const us = { connection: { path: `${connection.path}-us` } };
  const mail = (options = {}) => BullModule.registerQueue({ name: 'mail', ...options });
  const rejection = /'bull:mail' is opened with the Redis connections/;
  @Processor('mail', us as object)
  class OfUs extends Mailer {}

  it('fails the startup if they come from the module and a processor', async () => {
    const imports = [QuorateBullModule.forRoot(eu), mail()];
    await expect(startOrCleanUp(imports, [OfUs])).rejects.toThrow(rejection);
  });

  it('is rejected if they come from two configurations with one key prefix', async () => {
    const keyPrefix = 'shop/';
    const { app } = await startOrCleanUp([
      QuorateBullModule.forRoot({ ...eu, keyPrefix }),
      QuorateBullModule.forRoot('us', { ...us, keyPrefix }),
      BullModule.registerFlowProducer({ name: 'flows', configKey: 'us' }),
      mail(),
    ]);
    const flows = app.get<FlowProducer>(getFlowProducerToken('flows'));
    await expect(flows.add({ name: 'ann', queueName: 'mail' })).rejects.toThrow(rejection);
  });

  it("has only one if its own replaces the module's, also for its processor", async () => {
    const { app } = await startOrCleanUp([QuorateBullModule.forRoot(eu), mail(us)], providers);
    expect(await resultOf(app, await mailOf(app).add('ann', {}))).toBe('sent to ann');
    expect(() => new Queue('mail', eu)).toThrow(rejection);
  });
});

it('rejects an option that it would ignore', async () => {
  const misspelt = QuorateBullModule.forRoot({ keyprefix: 'shop/' } as object);
  await expect(startOrCleanUp([misspelt])).rejects.toThrow('no option keyprefix');
  const misplaced = { useFactory: () => ({}), keyPrefix: 'shop/' };
  expect(() => QuorateBullModule.forRootAsync(misplaced)).toThrow('no option keyPrefix');
});

it('passes removeJobsWhenFull to the workers', async () => {
  const imports = [
    RaftModule.forTest(),
    QuorateBullModule.forRoot({
      removeJobsWhenFull: true,
      defaultJobOptions: { removeOnComplete: 1000 },
    }),
    BullModule.registerQueue({ name: 'mail' }),
  ];
  const { app } = await start({ imports });
  const db = app.get(Client);
  await db.setLimit('bullmq/', '1MiB');
  await db.set('bullmq/other', 'x'.repeat(600_000));
  const jobs = await mailOf(app).addBulk(
    Array.from({ length: 12 }, () => ({ name: 'ann', data: {} })),
  );
  const worker = new Worker('mail', () => Promise.resolve('x'.repeat(50_000)), { connection });
  // Count events instead of reading a job's state, because the worker may remove any completed job immediately.
  let completed = 0;
  worker.on('completed', () => completed++);
  await until('all jobs to complete', () => completed === jobs.length);
  expect(await mailOf(app).getCompletedCount()).toBeLessThan(jobs.length);
  await worker.close();
});

it.each([{}, { connection }])(
  'keeps the applications of one process apart, case %#',
  async (options) => {
    const queue = BullModule.registerQueue({ name: 'mail', ...options });
    const imports = [queue, QuorateBullModule.forRoot(), RaftModule.forTest()];
    const compile = () => Test.createTestingModule({ imports, providers }).compile();
    const [first, second] = [await compile(), await compile()];
    onTestFinished(() => first.close());
    await first.init();
    const job = await mailOf(first).add('ann', {});
    expect(await mailOf(second).getJob(job.id!)).toBeUndefined();
    await second.close();
    await until('the job to complete', () => job.isCompleted());
  },
);

it('embedded replicas that start together share the scheduler that each adds in onModuleInit', async () => {
  @Injectable()
  class Digest {
    constructor(@InjectQueue('mail') private readonly mail: Queue) {}

    async onModuleInit() {
      await this.mail.upsertJobScheduler('digest', { every: 3_600_000 });
    }
  }
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(2)];
  const startAs = (id: string) => {
    const variables = {
      RAFT_NODE_ID: id,
      RAFT_VOLUME_DIR: join(dir, id),
      RAFT_INITIAL_MEMBERS: `n1=127.0.0.1:${port},n2=127.0.0.1:${port + 1}`,
    };
    const imports = [...mailModules(), RaftModule.forRoot({ store: true, variables })];
    return start({ imports, providers: [Digest, Mailer] });
  };
  const [one, two] = await Promise.all([startAs('n1'), startAs('n2')]);
  await until('the first run', () => mailOf(one.app).getCompletedCount());
  expect(await mailOf(two.app).getJobSchedulersCount()).toBe(1);
  await Promise.all([one.close(), two.close()]);
});

it('completes the running job of any worker before onModuleDestroy, and starts no other job', async () => {
  @Injectable()
  class Owner {
    counts = {};

    async onModuleDestroy() {
      this.counts = await mailOf(app).getJobCounts();
    }
  }
  const imports = [...mailModules(), RaftModule.forTest()];
  const { app, close } = await start({ imports, providers: [Owner] });
  const send = vi.fn(() => until('the shutdown', () => app.get(RaftService).unreadiness));
  const worker = new Worker('mail', send, { connection });
  for (const name of ['ann', 'bob']) await mailOf(app).add(name, {});
  await until('the job to start', () => send.mock.lastCall);
  await close();
  expect(app.get(Owner).counts).toMatchObject({ completed: 1, waiting: 1 });
  expect(worker.isRunning()).toBe(false);
});

it('keeps listeners open for the last requests, and closes them before the client', async () => {
  @Controller()
  class Orders {
    isOpen = false;

    constructor(@Inject(Listener) private readonly listener: Listener) {}

    @Get()
    async get() {
      this.isOpen = true;
      await until('the server to close', () => !app.getHttpServer().listening);
      const added = once(this.listener.queueEvents, 'added');
      await mailOf(app).add('ann', {});
      return added;
    }
  }
  const imports = [...mailModules(), RaftModule.forTest()];
  const { app, close, url } = await start({ imports, providers, controllers: [Orders] });
  const own = new QueueEvents('mail', { connection });
  const answer = fetch(url);
  await until('the request', () => app.get(Orders).isOpen);
  await close();
  expect(await (await answer).text()).toContain('ann');
  expect(own.closing).toBeDefined();
});

it('stops although a job never ends', async () => {
  const hang = vi.fn(() => new Promise<never>(() => undefined));
  const queue = BullModule.registerQueue({ name: 'mail', processors: [hang] });
  const imports = [queue, QuorateBullModule.forRoot(), RaftModule.forTest({ drainMs: 50 })];
  const { app, close } = await start({ imports });
  await mailOf(app).add('ann', {});
  await until('the job to start', () => hang.mock.lastCall);
  await expect(close()).resolves.toBeUndefined();
});

it.each([
  ['never ends', () => new Promise<never>(() => undefined)],
  [
    'throws when it is cancelled',
    (signal: AbortSignal) => once(signal, 'abort').then(() => signal.throwIfAborted()),
  ],
])(
  'gives a job back after drainMs without a stall, and logs that, if its processor %s',
  async (_, work) => {
    const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
    const raft = RaftModule.forRoot({ store: true, inMemory: true, drainMs: 50, logger });
    @Injectable()
    class Owner {
      job: unknown;

      async onModuleDestroy() {
        const job = await mailOf(app).getJob('one');
        this.job = [await job?.getState(), job?.attemptsMade, job?.stalledCounter];
      }
    }
    const { app, close } = await start({ imports: [...mailModules(), raft], providers: [Owner] });
    const worker = new Worker('mail', (_job, _token, signal) => work(signal!), { connection });
    await Promise.all([once(worker, 'active'), mailOf(app).add('ann', {}, { jobId: 'one' })]);
    await close();
    expect(app.get(Owner).job).toEqual(['waiting', 0, 0]);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.stringMatching(/one of 'mail'.*drainMs.*back in/),
    );
  },
);

it('names a job that has ended, if an outage keeps the shutdown from storing that', async () => {
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const raft = RaftModule.forRoot({ store: true, inMemory: true, drainMs: 50, logger });
  const { app, close } = await start({ imports: [...mailModules(), raft] });
  const txn = vi.spyOn(app.get(Client), 'txn');
  const endInOutage = () => {
    txn.mockClear().mockReturnValue(new Promise(() => undefined));
    return Promise.resolve('sent');
  };
  await mailOf(app).add('ann', {}, { jobId: 'one' });
  new Worker('mail', endInOutage, { connection }).on('error', () => undefined);
  await until('the result is sent', () => JSON.stringify(txn.mock.calls).includes('sent'));
  await close();
  expect(logger.warn).toHaveBeenCalledWith(expect.stringMatching(/one of 'mail'.*may run again/));
});

it('without drainMs, names the job that a long shutdown waits for', async () => {
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const raft = RaftModule.forRoot({ store: true, inMemory: true, logger });
  const { app, close } = await start({ imports: [...mailModules(), raft] });
  // The warning comes after the default of 10 seconds.
  const work = () =>
    new Promise((resolve) =>
      logger.warn.mockImplementation((text: string) => text.includes('drainMs') && resolve(null)),
    );
  const worker = new Worker('mail', work, { connection });
  await Promise.all([once(worker, 'active'), mailOf(app).add('ann', {}, { jobId: 'one' })]);
  await close();
  expect(logger.warn).toHaveBeenCalledWith(expect.stringMatching(/'mail'.*: one\..*Set drainMs/));
});

it("ends a worker's call to a cluster that is down when the shutdown has begun", async () => {
  const url = `http://127.0.0.1:${await freePorts(1)}`;
  const imports = [QuorateBullModule.forRoot(), RaftModule.forRoot({ url, drainMs: 600_000 })];
  const { app, close } = await start({ imports });
  vi.spyOn(app.get(Client), 'timeoutMs', 'get').mockReturnValue(50);
  const worker = new Worker('mail', null, { connection }).on('error', () => undefined);
  const isRunning = vi.spyOn(worker, 'isRunning').mockReturnValue(true);
  const call = worker
    .getBackend()
    .updateProgress('one', 1)
    .finally(() => isRunning.mockRestore());
  await Promise.all([expect(call).rejects.toMatchObject({ code: 'timeout' }), close()]);
});

it('a removed replica cancels its jobs and pauses its workers until it is added again, and stops at once', async () => {
  const startAt = await twoPlaces();
  const [one, two] = await Promise.all([1, 2].map((n) => startAt(n, { imports: mailModules() })));
  const signals: AbortSignal[] = [];
  const hang = (_job: Job, _token?: string, signal?: AbortSignal) => {
    signals.push(signal!);
    return new Promise(() => undefined);
  };
  const options = { ...mailOf(two!.app).opts, concurrency: 2 };
  const worker = new Worker('mail', hang, options).on('error', () => undefined);
  const { membership, status } = one!.app.get(RaftService).node;
  const { address } = status.configuration.members.find(({ id }) => id === 'n2')!;
  for (const count of [1, 2]) {
    await membership.add({ id: 'n2', address });
    await mailOf(one!.app).add('ann', {});
    await until('the job to start', () => signals.length === count);
    await membership.remove('n2');
    await until('the cancellation', () => signals.every(({ aborted }) => aborted));
    expect(worker.isPaused()).toBe(true);
    expect(two!.app.get(RaftService).unreadiness).toContain('removed');
  }
  await expect(mailOf(two!.app).add('bob', {})).rejects.toMatchObject({ code: 'removed' });
  let isClosed = false;
  void two!.close().then(() => (isClosed = true));
  await until('a stop long before drainMs', () => isClosed);
});

it('an idle application stops without waiting for a cluster that is down', async () => {
  // BullMQ prints each error that has no listener.
  const print = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => print.mockRestore());
  const url = `http://127.0.0.1:${await freePorts(1)}`;
  const imports = [...mailModules(), RaftModule.forRoot({ url, drainMs: 600_000 })];
  const { close } = await start({ imports, providers });
  await until('a report of the outage', () => print.mock.lastCall);
  await expect(close()).resolves.toBeUndefined();
});

it('does not start beside BullModule.forRoot', async () => {
  const raft = RaftModule.forRoot({ url: `http://127.0.0.1:${await freePorts(1)}` });
  const imports = [raft, ...mailModules(), BullModule.forRoot({ connection })];
  await expect(start({ imports })).rejects.toThrow('replaces BullModule.forRoot');
});

it('throws where a queue would otherwise use Redis', async () => {
  const { app, close } = await start({ imports: [...mailModules(), RaftModule.forTest()] });
  const { opts } = mailOf(app);
  expect(() => Object.assign({}, opts.connection)).toThrow('a Redis client');
  expect(JSON.stringify(opts)).toContain('Quorate');
  await close();
  expect(() => new Queue('late', { connection })).toThrow('no QuorateBullModule was running');
});
