import { ConflictException, Controller, Inject, Post, Query } from '@nestjs/common';
import { inMemory, RefusedCommandError } from '@quorate/raft';
import { fromEnvironment } from '@quorate/settings';
import { temporaryFolder } from '@quorate/test-kit';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RaftModule, RaftService } from './index.js';
import { Counter, start } from './test/application.js';

/**
 * A state machine without snapshots. The command 0 is a conflict, and 1 has a cause that is too
 * large to keep.
 */
class Sum {
  total = 0;

  apply({ data: [amount = 0] }: { data: Uint8Array }): number {
    if (amount > 1) return (this.total += amount);
    const cause = new ConflictException(amount === 0 ? 'sold out' : 'x'.repeat(2000));
    throw new RefusedCommandError('Nothing to add.', { cause });
  }
}

@Controller()
class Adding {
  constructor(@Inject(RaftService) private readonly raft: RaftService) {}

  @Post()
  async add(@Query('amount') amount: string) {
    const options = { key: amount, timeoutMs: 30_000 };
    return (await this.raft.node.propose(Uint8Array.of(Number(amount)), options)).result;
  }
}

const startWith = (options: object) =>
  start({ imports: [RaftModule.forRoot(options)], controllers: [Adding] });
const add = (url: string, amount: number) => fetch(`${url}?amount=${amount}`, { method: 'POST' });

test.each([
  ['inMemory', inMemory],
  ['fromEnvironment', () => fromEnvironment({ RAFT_VOLUME_DIR: temporaryFolder(onTestFinished) })],
])('a state machine without snapshots opens with %s', async (_, place) => {
  const { url } = await startWith({ ...place(), stateMachine: new Sum() });
  expect(await (await add(url, 5)).json()).toBe(5);
});

test("a rejected command whose cause is an HttpException gets that exception's response, also in a retry", async () => {
  const { url } = await startWith({ ...inMemory(), stateMachine: new Sum() });
  for (const response of [await add(url, 0), await add(url, 0)]) {
    expect(response.status).toBe(409);
    expect(await response.json()).toEqual(new ConflictException('sold out').getResponse());
  }
  expect((await add(url, 1)).status).toBe(422);
});

describe('the options of RaftModule', () => {
  const url = 'http://127.0.0.1:1';
  const kinds: [string, () => object][] = [
    ['url', () => ({ url })],
    ['store', () => ({ store: true, inMemory: true })],
    ['stateMachine', () => ({ ...inMemory(), stateMachine: new Sum() })],
    ['state', () => ({ ...inMemory(), state: Counter })],
  ];

  test.each(kinds)(
    "with %s, the error for a misspelt one lists the module's own too",
    async (name, of) => {
      const starting = startWith({ ...of(), drainMS: 1 });
      await expect(starting).rejects.toThrow(new RegExp(`\\b${name},.* drainMs, logEvents`));
      await expect(starting).rejects.toThrow('no option drainMS');
    },
  );

  test.each(kinds)('with %s, isGlobal may be true, but not false', async (_, of) => {
    await startWith({ ...of(), isGlobal: true });
    await expect(startWith({ ...of(), isGlobal: false })).rejects.toThrow('always global');
  });

  test.each<[string, () => object]>([
    ['id, log, transport must be given', () => ({ stateMachine: new Sum() })],
    ['log must be given', () => ({ ...inMemory(), log: undefined, stateMachine: new Sum() })],
    ['Pass an instance, not the class Sum', () => ({ ...inMemory(), stateMachine: Sum })],
    ['stateMachine must be an object', () => ({ ...inMemory(), stateMachine: undefined })],
    ['state of RaftModule takes a class', () => ({ ...inMemory(), state: new Counter() })],
    ['server must be the result of serve()', () => ({ ...inMemory(), server: () => null })],
    ['variables needs store: true, or server', () => ({ ...inMemory(), variables: {} })],
  ])('a mistake gets the error "%s"', async (message, of) => {
    await expect(async () => startWith(of())).rejects.toThrow(message);
  });
});
