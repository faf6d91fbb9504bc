import { LogPage, type Written } from '@quorate/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Cluster } from './cluster.js';
import { HostedNode } from './hosted-node.js';
import { failure, success } from './http-assertions.js';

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
