import { LogPage, type Written } from '@quorate/contract';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

let cluster: Cluster<HostedNode>;
let leader: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 1);
  leader = await cluster.settled();
});

afterAll(() => cluster[Symbol.asyncDispose]());

async function logOf(node: HostedNode, query = ''): Promise<LogPage> {
  return LogPage.parse(await success(node.fetch(`/log${query}`)));
}

const commands = async () => (await logOf(leader)).entries.filter(({ subject }) => subject);

function post<T>(path: string, json: object = {}): Promise<T> {
  const headers = { 'content-type': 'application/json' };
  return success<T>(leader.fetch(path, { method: 'POST', headers, body: JSON.stringify(json) }));
}

describe('the log of a node', () => {
  it('has the operation and key of each command, and the members of a configuration', async () => {
    const { index, term } = await success<Written>(leader.fetch('/set?key=color&value=blue'));
    const { firstIndex, lastIndex, commitIndex, entries } = await logOf(leader);
    expect({ firstIndex, lastIndex, commitIndex }).toEqual({
      firstIndex: 1,
      lastIndex: index,
      commitIndex: index,
    });
    expect(entries.map((entry) => entry.index)).toEqual(entries.map((_, at) => at + 1));
    expect(entries[0]).toMatchObject({ type: 'configuration', text: 'voter n1' });
    expect(entries[1]).toMatchObject({ type: 'no-op', command: null });
    const command = { operation: 'set', key: 'color', preview: 'blue' };
    expect(entries.at(-1)).toMatchObject({ index, term, type: 'command', command });
  });

  it('has the operation of a write with an idempotency key', async () => {
    const headers = { 'idempotency-key': 'k1' };
    const { index } = await success<Written>(
      leader.fetch('/kv/once', { method: 'PUT', body: '1', headers }),
    );
    const { entries } = await logOf(leader, `?from=${index}&limit=1`);
    expect(entries).toMatchObject([{ type: 'session', command: { key: 'once' } }]);
  });

  it('says that a write with a failed condition had no effect, and names the condition', async () => {
    const headers = { 'if-none-match': '*' };
    for (const body of ['1', '2']) await leader.fetch('/kv/new', { method: 'PUT', body, headers });
    expect((await logOf(leader, '?limit=2')).entries).toMatchObject([
      { effects: [{ changed: true }] },
      {
        effects: [{ changed: false, reason: 'condition-failed' }],
        condition: "'new' does not exist",
      },
    ]);
  });

  it('names the branch that a transaction took, and only its keys', async () => {
    const set = (key: string) => [{ type: 'set', key, value: '1' }];
    await post('/txn', { if: [{ key: 'none', exists: true }], then: set('a'), else: set('b') });
    expect((await commands()).at(-1)).toMatchObject({
      effects: [{ changed: true, branch: 'failure' }],
      subject: { names: ['b'] },
      condition: "'none' exists",
    });
  });

  it('has the effect of each write of a batch, also of one that its session has applied before', async () => {
    const { id } = await post<{ id: number }>('/sessions?ttlMs=60000');
    const set = (key: string, sequence: number) => ({
      type: 'set',
      key,
      value: '1',
      session: { id, sequence },
    });
    await post('/batch', { operations: [set('first', 1)] });
    await post('/batch', { operations: [set('first', 1), set('second', 2)] });
    expect((await commands()).at(-1)?.effects).toEqual([
      { changed: false, reason: 'repeat', key: 'first' },
      { changed: true },
    ]);
  });

  it('can be read in pages, and starts with the latest entries by default', async () => {
    const { entries } = await logOf(leader, '?from=2&limit=2');
    expect(entries.map(({ index }) => index)).toEqual([2, 3]);
    const latest = await logOf(leader, '?limit=1');
    expect(latest.entries.map(({ index }) => index)).toEqual([latest.lastIndex]);
    expect((await logOf(leader, '?from=1000000')).entries).toEqual([]);
  });

  it('cannot be read with an invalid `from` or `limit`', async () => {
    for (const query of ['?limit=501', '?limit=0', '?from=-1', '?from=a']) {
      await failure(leader.fetch(`/log${query}`), 400, 'bad-request');
    }
  });
});
