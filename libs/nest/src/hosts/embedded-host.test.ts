import {
  type BeforeApplicationShutdown,
  ConflictException,
  Controller,
  Get,
  Inject,
  Injectable,
  Module,
  Param,
} from '@nestjs/common';
import { expect, test } from 'vitest';
import { Client, RaftModule, RaftService, Replicated } from '../index.js';
import { Counter, members, start } from '../test/application.js';

const counter = (name: string) =>
  Replicated(
    { n: 0 },
    {
      next: (state) => ++state.n,
      refuse: () => {
        throw new ConflictException('sold out');
      },
    },
    { name },
  );

class Stock extends counter('stock') {}
class Seats extends counter('seats') {}

const inMemory = { store: true, inMemory: true } as const;

test('modules that name the same state share it, and each state has its own data', async () => {
  const using = (token: string) => {
    @Module({
      imports: [RaftModule.forFeature([Stock])],
      providers: [{ provide: token, useExisting: Stock }],
    })
    class Feature {}
    return Feature;
  };
  const { app } = await start({
    imports: [using('a'), RaftModule.forRoot(inMemory), using('b'), RaftModule.forFeature([Seats])],
  });
  const counts = [];
  for (const token of ['a', 'b', Seats]) counts.push(await app.get<Stock>(token).next());
  expect(counts).toEqual([1, 2, 1]);
  expect(app.get(RaftService).unreadiness).toBeNull();
});

test('the option limits keeps a prefix from filling the store', async () => {
  const root = RaftModule.forRoot({ ...inMemory, limits: { 'cache/': '1KiB' } });
  const { app } = await start({ imports: [root] });
  const write = app.get(Client).set('cache/a', 'x'.repeat(1024));
  await expect(write).rejects.toMatchObject({ code: 'quota-exceeded', prefix: 'cache/' });
});

test('the options may be getters of a class', async () => {
  class Settings {
    get store() {
      return inMemory.store;
    }
    get inMemory() {
      return inMemory.inMemory;
    }
    get limits() {
      return { 'cache/': '1KiB' };
    }
  }
  const { app } = await start({ imports: [RaftModule.forRoot(new Settings())] });
  const write = app.get(Client).set('cache/a', 'x'.repeat(1024));
  await expect(write).rejects.toMatchObject({ code: 'quota-exceeded' });
});

test('a state machine that is undefined is rejected, and not replaced with typed state', async () => {
  const root = RaftModule.forRoot({ stateMachine: undefined } as never);
  await expect(start({ imports: [root] })).rejects.toThrow('stateMachine must be');
});

test('Client works from the factories of providers to the last hook before shutdown', async () => {
  const counts: number[] = [];
  @Injectable()
  class Leaving implements BeforeApplicationShutdown {
    constructor(@Inject(Client) private readonly db: Client) {}

    async beforeApplicationShutdown() {
      counts.push(await this.db.increment('n'));
    }
  }
  const useFactory = async (db: Client) => counts.push(await db.increment('n'));
  const { app, close } = await start({
    imports: [RaftModule.forTest()],
    providers: [Leaving, { provide: 'early', inject: [Client], useFactory }],
  });
  const db = app.get(Client);
  await close();
  expect(counts).toEqual([1, 2]);
  await expect(db.get('n')).rejects.toMatchObject({ code: 'closed' });
});

test('errors of Client and of named states get a status, and show no key', async () => {
  @Controller()
  class Failing {
    constructor(
      @Inject(Client) private readonly db: Client,
      @Inject(Stock) private readonly stock: Stock,
    ) {}

    @Get(':how')
    async fail(@Param('how') how: string) {
      if (how === 'action') await this.stock.refuse();
      await this.db.set('secret', 'text');
      if (how === 'condition') await this.db.set('secret', '', { ifAbsent: true });
      await this.db.increment('secret');
    }
  }
  const imports = [RaftModule.forTest(), RaftModule.forFeature([Stock])];
  const { url } = await start({ imports, controllers: [Failing] });
  const answers = await Promise.all(
    ['action', 'condition', 'bug'].map((how) => fetch(`${url}/${how}`)),
  );
  expect(answers.map(({ status }) => status)).toEqual([409, 409, 500]);
  const bodies = await Promise.all(answers.map((answer) => answer.text()));
  expect(bodies[1]).toContain('condition-failed');
  expect(bodies.join()).not.toContain('secret');
});

test.each([
  ['needs a name', inMemory, [Counter]],
  ['Two states are named stock', inMemory, [Stock, counter('stock')]],
  ['needs a node in this process', { url: 'http://localhost:1' }, [Stock]],
  ['needs a node in this process', members('n1')[0], [Stock]],
  ['does not accept the option state', { ...inMemory, state: Counter }, []],
  ['either store: true, or the url', { ...inMemory, url: 'http://localhost:1' }, []],
  ['url of RaftModule is empty', { url: undefined }, []],
  ['inMemory needs store: true', { inMemory: true }, []],
  ['has no option id', { ...inMemory, id: 'n2' }, []],
  ['store: true has no option strict', { ...inMemory, strict: true }, []],
  ['with url has no option strict', { url: 'http://localhost:1', strict: true }, []],
])('an application with wrong options does not start: %s', async (text, options, states) => {
  const imports = [RaftModule.forRoot(options as never), RaftModule.forFeature(states)];
  await expect(start({ imports })).rejects.toThrow(text);
});

test('without a store, Client says which option is missing', async () => {
  const { app } = await start({ imports: [RaftModule.forTest({ state: Counter })] });
  expect(() => app.get(Client).get('a')).toThrow('store: true');
});

const remote = { url: 'http://n1', fetch: () => Promise.reject(new Error('unused')) };

test.each([inMemory, remote])(
  'the injected client rejects an unknown option with %j',
  async (options) => {
    const { app } = await start({ imports: [RaftModule.forRoot(options)] });
    await expect(app.get(Client).set('a', '', { NX: true } as never)).rejects.toThrow('NX');
  },
);

test('a state whose constructor has parameters fails the startup', async () => {
  class Needy extends counter('needy') {
    constructor(readonly service: unknown) {
      super();
    }
  }
  const imports = [RaftModule.forRoot(inMemory), RaftModule.forFeature([Needy])];
  await expect(start({ imports })).rejects.toThrow('constructor of Needy has parameters');
});
