import { EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Controller, Get, Inject, Module } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { inMemory } from '@quorate/raft';
import { until } from '@quorate/test-kit';
import { expect, test, vi } from 'vitest';
import { Client, RAFT_OPTIONS, RaftModule, RaftService } from '../index.js';
import { Counter, members, start, twoPlaces } from '../test/application.js';

const command = Uint8Array.of(1);

/** A controller whose request continues at the event `go`. */
function slowController(events: EventEmitter, act: (raft: RaftService) => Promise<unknown>) {
  @Controller()
  class Slow {
    constructor(@Inject(RaftService) private readonly raft: RaftService) {}

    @Get()
    async get() {
      events.emit('entered');
      await once(events, 'go');
      return act(this.raft);
    }
  }
  return Slow;
}

test.each([false, true])(
  'the node is open only while a provider of its state machine is, and requests end first (global: %s)',
  async (global) => {
    const order: string[] = [];
    class Database {
      onModuleInit = () => sleep(20).then(() => order.push('connect'));
      onModuleDestroy = () => order.push('disconnect');
    }
    class Machine {
      constructor(@Inject(Database) readonly database: Database) {}
      apply = () => order.push('apply');
    }
    @Module({ providers: [Database], exports: [Database] })
    class Databases {}
    @Module({ imports: [{ module: Databases, global }], providers: [Machine], exports: [Machine] })
    class Machines {}
    const { id, log, transport, initialMembers } = inMemory();
    const [listen, closeLog] = [transport.listen.bind(transport), log.close.bind(log)];
    transport.listen = (handler) => (order.push('open'), listen(handler));
    log.close = () => (order.push('close'), closeLog());
    const useFactory = (stateMachine: Machine) => ({
      id,
      log,
      transport,
      initialMembers,
      stateMachine,
      foundingWaitMs: 0,
    });
    const events = new EventEmitter();
    const { url, close } = await start({
      imports: [RaftModule.forRootAsync({ imports: [Machines], inject: [Machine], useFactory })],
      controllers: [slowController(events, ({ node }) => node.propose(command))],
    });

    const answer = fetch(url);
    await once(events, 'entered');
    await Promise.all([close(), sleep(50).then(() => events.emit('go'))]);
    expect((await answer).status).toBe(200);
    expect(order).toEqual(['connect', 'open', 'apply', 'close', 'disconnect']);
  },
);

test.each([
  { drainMs: 50_000, status: 200 },
  { drainMs: 1, status: 503 },
])(
  'with drainMs $drainMs, a slow request at shutdown gets $status',
  async ({ drainMs, status }) => {
    const events = new EventEmitter();
    const { url, close } = await start({
      imports: [RaftModule.forTest({ drainMs })],
      controllers: [slowController(events, ({ node }) => node.barrier())],
    });
    const answer = fetch(url);
    await once(events, 'entered');
    await Promise.all([
      close(),
      sleep(50)
        .then(() => sleep(10))
        .then(() => events.emit('go')),
    ]);
    expect((await answer).status).toBe(status);
  },
);

test('leave answers the open request, also if the application is closed twice, and the last replica keeps serving', async () => {
  const events = new EventEmitter();
  const controllers = [slowController(events, ({ node }) => node.barrier())];
  const startAt = await twoPlaces();
  const [last, { app, url, close }] = await Promise.all([startAt(1), startAt(2, { controllers })]);
  const raft = app.get(RaftService);
  const answer = fetch(url);
  await once(events, 'entered');
  const leaving = raft.leave(() => app.close());
  await until('the drain', () => raft.unreadiness?.includes('stopping'));
  await Promise.all([close(), sleep(50).then(() => events.emit('go'))]);
  const other = last.app.get(RaftService);
  expect(other.node.status.configuration.members).toMatchObject([{ id: 'n1' }]);
  expect((await answer).status).toBe(200);
  await leaving;

  await expect(other.leave(last.close)).rejects.toMatchObject({ code: 'last-voter' });
  await last.app.get(Client).set('still', 'open');
});

test('leave is rejected for the last voter without the store, and closes nothing', async () => {
  const { app } = await start({ imports: [RaftModule.forTest({ state: Counter })] });
  const close = vi.fn();
  await expect(app.get(RaftService).leave(close)).rejects.toMatchObject({ code: 'last-voter' });
  expect(close).not.toHaveBeenCalled();
});

test('typed state can be used in the hooks of any module', async () => {
  const counts: number[] = [];
  @Module({})
  class Deep {
    constructor(@Inject(Counter) private readonly counter: Counter) {}
    onModuleInit = async () => counts.push(await this.counter.next());
    onModuleDestroy = this.onModuleInit;
    beforeApplicationShutdown = this.onModuleInit;
  }
  @Module({ imports: [{ module: Deep, global: true }] })
  class Feature {}
  const { close } = await start({
    imports: [Feature, RaftModule.forRoot({ state: Counter, ...inMemory() })],
  });
  await close();
  expect(counts).toEqual([1, 2, 3]);
});

test.each([[[]], [['settings']]])(
  'the hooks of a global module that is imported first run while the node and the port are open (options inject %j)',
  async (inject) => {
    const seen: unknown[] = [];
    class Hooks {
      constructor(@Inject(ModuleRef) private readonly moduleRef: ModuleRef) {}
      count = () => this.moduleRef.get(Counter, { strict: false }).next().catch(String);
      onModuleInit = async () => seen.push(await this.count());
      beforeApplicationShutdown = async () =>
        seen.push(await this.count(), await fetch(url).then(({ status }) => status, String));
    }
    @Module({ providers: [Hooks, { provide: 'settings', useValue: {} }], exports: ['settings'] })
    class Core {}
    const raft = RaftModule.forRootAsync({ state: Counter, inject, useFactory: () => inMemory() });
    const { url, close } = await start({ imports: [{ module: Core, global: true }, raft] });
    await close();
    expect(seen).toEqual([1, 2, 404]);
  },
);

test('forTest leads as soon as it is compiled, each time with a new state', async () => {
  const imports = [RaftModule.forTest({ state: Counter })];
  for (let run = 0; run < 2; run++) {
    const module = await Test.createTestingModule({ imports }).compile();
    expect(module.get(RaftService).node.status.role).toBe('leader');
    expect(await module.get(Counter).next()).toBe(1);
    await module.close();
  }
});

test('RaftService also works as a provider of another module', async () => {
  const { app, close } = await start({
    providers: [{ provide: RAFT_OPTIONS, useValue: inMemory() }, RaftService],
  });
  const { node } = app.get(RaftService);
  await node.barrier();
  await close();
  await node.closed;
});

test('the log says for which members the node waits', async () => {
  const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await start({ imports: [RaftModule.forRoot(members('n1', 'n2', 'n3')[0])] }, logger);
  await vi.waitFor(
    () => expect(logger.warn).toHaveBeenCalledWith(expect.stringMatching(/n2.*n3/), 'Raft'),
    30_000,
  );
});

test('ready resolves when the other members have started, and logs that it waits', async () => {
  const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const [one, other] = members('n1', 'n2');
  const raft = (await start({ imports: [RaftModule.forRoot(one)] }, logger)).app.get(RaftService);
  const ready = raft.ready().then(() => raft.unreadiness);
  expect(logger.log).toHaveBeenCalledWith(expect.stringContaining('not ready yet'), 'Raft');
  await start({ imports: [RaftModule.forRoot(other)] });
  expect(await ready).toBeNull();
});

test('a node without the store waits for its volume while an earlier application stops', async () => {
  const { log } = inMemory();
  const imports = () => [RaftModule.forRoot({ state: Counter, ...inMemory(), log })];
  const earlier = await start({ imports: imports() });
  await earlier.app.get(Counter).next();
  const logger = { log: vi.fn(), warn: () => void earlier.close(), error: vi.fn() };
  const { app } = await start({ imports: imports() }, logger);
  expect(await app.get(Counter).next()).toBe(2);
});
