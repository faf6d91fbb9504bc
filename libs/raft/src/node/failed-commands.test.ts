import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { CannotApplyError, type FailedEntry } from '../errors.js';
import type { FailureOptions } from '../replica/failure-options.js';
import {
  failoverElections,
  hasApplied,
  TestCluster,
  type TestNode,
  until,
  word,
  Words,
} from './test/cluster.js';

/** Cannot apply some words. At the word `half`, it changes its list before it throws. */
class PickyWords extends Words {
  override apply(command: { readonly data: Uint8Array }): number {
    const text = new TextDecoder().decode(command.data);
    if (text === 'half') this.list.push('half of it');
    if (text === 'half' || text === 'bad') throw new TypeError(`no such word: ${text}`);
    if (text === 'memory-card') throw new RangeError(`too few of ${text}`);
    if (text in machineErrors) throw machineErrors[text]!;
    return super.apply(command);
  }
}

const machineErrors: Readonly<Record<string, Error>> = {
  disk: Object.assign(new Error('no space left'), { code: 'ENOSPC', errno: -28, syscall: 'write' }),
  version: new CannotApplyError('a command of version 9'),
  wrapped: new Error('cannot apply', { cause: new CannotApplyError('a command of version 9') }),
};

let cluster: TestCluster;

beforeEach(() => {
  cluster = new TestCluster(failoverElections);
});

afterEach(() => cluster[Symbol.asyncDispose]());

async function openPicky(id: string, options: FailureOptions & Partial<Pick<TestNode, 'log'>>) {
  const stateMachine = new PickyWords();
  return { ...(await cluster.open(id, { stateMachine, ...options })), words: stateMachine };
}

async function formPicky(options: FailureOptions): Promise<[TestNode, TestNode]> {
  const first = await openPicky('n1', options);
  await first.node.bootstrap();
  return [first, await cluster.join(await openPicky('n2', options), first)];
}

const failed = { code: 'command-failed', outcome: 'unknown', retryable: false };

describe('a command at which the state machine throws, with `failedCommands: reject`', () => {
  it('a failed command rejects with its error and log entry at any member, and all members continue', async () => {
    const [n1, n2] = await formPicky({ failedCommands: 'reject' });
    const { index, term } = await n1.node.propose(word('a'));
    const bad = n2.node.propose(word('bad'));
    await expect(bad).rejects.toMatchObject({
      ...failed,
      cause: { name: 'TypeError', message: 'no such word: bad' },
      entry: { index: index + 1, term },
    });
    await expect(n1.node.propose(word('half'))).rejects.toMatchObject(failed);
    const next = await n1.node.propose(word('b'));
    await until(n2, hasApplied(next.index));
    expect(n1.words.list).toEqual(['a', 'half of it', 'b']);
    expect(n2.words.list).toEqual(n1.words.list);
  });

  it('the words in the message of an error do not stop the node', async () => {
    const [n1] = await formPicky({ failedCommands: 'reject' });
    await expect(n1.node.propose(word('memory-card'))).rejects.toMatchObject(failed);
    expect((await n1.node.propose(word('a'))).result).toBe(1);
  });

  it('a failed command fails in the same way when it is repeated with the same session or key', async () => {
    const [n1, n2] = await formPicky({ failedCommands: 'reject' });
    const session = await n1.node.openSession();
    const first = await session.propose(word('half')).catch((error: unknown) => error);
    expect(first).toMatchObject(failed);
    const again = n2.node.session({ id: session.id, nextSequence: 1 }).propose(word('half'));
    const { entry } = first as { entry: object };
    await expect(again).rejects.toMatchObject({ ...failed, entry });
    for (const { node } of [n1, n2, n1]) {
      await expect(node.propose(word('half'), { key: 'k' })).rejects.toMatchObject(failed);
    }
    expect(n1.words.list).toEqual(['half of it', 'half of it']);
  });

  it.each(Object.keys(machineErrors))(
    'an error that may concern only this machine still stops the node: %s',
    async (text) => {
      const { node } = await openPicky('n1', { failedCommands: 'reject' });
      await node.bootstrap();
      const closed = expect(node.closed).rejects.toMatchObject({ entry: { index: 3, term: 2 } });
      await expect(node.propose(word(text))).rejects.toMatchObject({ code: 'stopped' });
      await closed;
    },
  );
});

describe('a command that stops every node', () => {
  it('a command is skipped by nodes that have its index and term in `skipCommands`', async () => {
    const nodes = await formPicky({});
    const [first, second] = nodes;
    const closed = first.node.closed.catch((error: unknown) => error);
    await expect(first.node.propose(word('half'))).rejects.toMatchObject({ code: 'stopped' });
    const { entry } = (await closed) as { entry: FailedEntry };
    // The second node has no majority now, so it does not know yet that the command is committed.
    await second.node.close();
    const skipCommands = [entry];
    const [n1, n2] = await Promise.all(
      nodes.map(({ id, log }) => openPicky(id, { log, skipCommands })),
    );
    const { index } = await n1!.node.propose(word('b'));
    await until(n2!, hasApplied(index));
    expect(n1!.words.list).toEqual(['b']);
    expect(n2!.words.list).toEqual(['b']);
  });

  it('`skipCommands` is refused without a valid term', async () => {
    const skipCommands = [{ index: 3, term: 0 }];
    await expect(cluster.open('n1', { skipCommands })).rejects.toThrow('skipCommands.term');
  });
});
