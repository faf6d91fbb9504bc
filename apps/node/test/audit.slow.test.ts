import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { INestApplication } from '@nestjs/common';
import { clusterHeader, type LeaseGranted } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { RaftError } from '@quorate/raft';
import { temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { serve } from '../src/server.js';
import { send } from './coordination-requests.js';
import { RawChannel } from './raw-channel.js';

const headersOf = (name: string) => ({
  authorization: `Bearer ${name}-token-0123456789abcdef012345678`,
});

class GuardedNode extends HostedNode {
  app: INestApplication | undefined;
  override server: HostedNode['server'] = {
    start: async (starting) => (this.app = (await serve().start(starting)) as INestApplication),
  };

  override fetch(path: string, init: RequestInit = {}): Promise<Response> {
    return super.fetch(path, { ...init, headers: init.headers ?? headersOf('root') });
  }
}

/** A token's second removal within a minute has no line of its own, so each test of a removal takes a new token. */
const removers = ['cem', 'dan', 'eva', 'fay', 'gus', 'hal'];
const tokens = [
  ['operator', 'root'],
  ['reader', 'ray'],
  ['writer:team/', 'team'],
  ...['ann', 'bob', ...removers].map((name) => ['writer', name]),
];

const dir = temporaryFolder(afterAll);
let cluster: Cluster<GuardedNode>;
let node: GuardedNode;

beforeAll(async () => {
  const file = join(dir, 'tokens');
  writeFileSync(
    file,
    tokens
      .map(([role, name]) => `${role} ${name}-token-0123456789abcdef012345678 ${name}\n`)
      .join(''),
  );
  cluster = await Cluster.start(GuardedNode, 1, { QUORATE_TOKENS_FILE: file });
  node = cluster.nodes[0]!;
});

afterAll(() => cluster[Symbol.asyncDispose]());

/** Sends a request, and resolves with the JSON of its response. */
type Path = (who: string, line: string, body?: object, clusterId?: string) => Promise<unknown>;

const overHttp: Path = async (who, line, body, clusterId) => {
  const headers = { ...headersOf(who), ...(clusterId && { [clusterHeader]: clusterId }) };
  return (await send(node, line, body ?? null, headers)).json();
};

const onChannel: Path = async (who, line, body, clusterId) => {
  const answer = await (await RawChannel.open(node.url, headersOf(who))).ask(line, body, clusterId);
  expect(answer).toHaveProperty('status');
  return answer?.json;
};

/** The audit lines of one request, without the sender, which each line must name. */
async function linesOf(path: Path, ...request: Parameters<Path>): Promise<string[]> {
  const before = node.output.length;
  await path(...request);
  const lines = node.output.slice(before).match(/(?<=AUDIT n1 {2}).*/g) ?? [];
  return lines.map((line) => line.replace(`${request[0]} at 127.0.0.1: `, ''));
}

const steps = (type: string, ...keys: string[]) =>
  keys.map((key) => ({ type, key, ...(type === 'set' && { value: 'sesame' }) }));

/** A lease of ann, which holds a lock. */
async function heldLock() {
  const { id: lease } = (await overHttp('ann', 'POST /leases?ttlMs=600000')) as LeaseGranted;
  const name = `job${lease}`;
  await overHttp('ann', `POST /locks/${name}?lease=${lease}`);
  return { lease, name };
}

/** Gives all further writes of this test an unknown outcome. */
function loseLeader(): void {
  const lost = new RaftError('no-leader', 'Lost.', { outcome: 'unknown', retryable: true });
  const raft = node.app!.get(RaftService).node;
  for (const method of ['propose', 'proposeList'] as const) {
    const spy = vi.spyOn(raft, method).mockRejectedValue(lost);
    onTestFinished(() => spy.mockRestore());
  }
}

describe.each([
  ['over HTTP', overHttp],
  ['on a channel', onChannel],
])('%s, the audit log', (_, path) => {
  it.each([
    ['POST /leases?ttlMs=60000', 'POST /leases'],
    ['DELETE /leases/7', 'DELETE /leases/7'],
    ['POST /sessions', 'POST /sessions'],
    ['POST /locks?lease=7&name=a+b', 'POST /locks?name=a%20b'],
    ['DELETE /locks?name=a&lease=7', 'DELETE /locks?name=a'],
  ])("has a reader's %s, even if it is meant for another cluster", async (request, what) => {
    const lines = [`${what}: 403 needs-writer`];
    expect(await linesOf(path, 'ray', request)).toEqual(lines);
    expect(await linesOf(path, 'ray', request, undefined, 'other')).toEqual(lines);
  });

  it("has one line for all writes in a reader's batch, and none for its reads", async () => {
    const operations = [...steps('remove', 'a', 'b'), { type: 'txn', then: steps('set', 'a') }];
    expect(await linesOf(path, 'ray', 'POST /batch', { operations })).toEqual([
      'POST /batch: 403 needs-writer',
    ]);
    const reads = [...steps('get', 'a'), { type: 'txn', then: steps('get', 'a') }];
    expect(await linesOf(path, 'ray', 'POST /batch', { operations: reads })).toEqual([]);
  });

  it('has no line for one removed key, or for keys outside the scope', async () => {
    const operations = [...steps('set', 'a'), ...steps('remove', 'a', 'missing')];
    for (const who of ['ann', 'team']) {
      expect(await linesOf(path, who, 'POST /batch', { operations })).toEqual([]);
    }
  });

  it('lists the first ten keys that a batch removes, and leaves the next batch to the sum', async () => {
    const keys = 'a b c d e f g h i j k'.split(' ');
    const txn = { type: 'txn', then: steps('remove', ...keys.slice(2)) };
    const operations = [...steps('set', ...keys), ...steps('remove', 'a', 'b'), txn];
    const who = removers.pop()!;
    expect(await linesOf(path, who, 'POST /batch', { operations })).toEqual([
      'POST /batch removes 11 keys (a b c d e f g h i j …): done',
    ]);
    expect(await linesOf(path, who, 'POST /batch', { operations })).toEqual([]);
  });

  it('lists the keys that a batch may have removed', async () => {
    loseLeader();
    const txn = { type: 'txn', then: steps('remove', 'b'), else: steps('remove', 'c') };
    const operations = [...steps('remove', 'a'), txn];
    expect(await linesOf(path, removers.pop()!, 'POST /batch', { operations })).toEqual([
      'POST /batch removes 3 keys (a b c): 503 no-leader',
    ]);
  });

  it.each([
    ['bob', 'done'],
    ['bob', '503 no-leader'],
    ['ann', null],
  ])("has the result of %s's end of ann's lock and lease: %s", async (who, result) => {
    const { lease, name } = await heldLock();
    if (result === '503 no-leader') loseLeader();
    for (const request of [
      `DELETE /locks?name=${name}&lease=${lease}`,
      `DELETE /leases/${lease}`,
    ]) {
      const lines = result === null ? [] : [`${request} (owner: ann): ${result}`];
      expect(await linesOf(path, who, request)).toEqual(lines);
    }
  });

  it('has no line for a lease that has ended, or that a scoped token may not revoke', async () => {
    const { lease } = await heldLock();
    expect(await linesOf(path, 'team', `DELETE /leases/${lease}`)).toEqual([]);
    await overHttp('ann', `DELETE /leases/${lease}`);
    expect(await linesOf(path, 'bob', `DELETE /leases/${lease}`)).toEqual([]);
  });
});

describe('for a route that no channel carries, the audit log', () => {
  it.each([
    ['ann', 'DELETE /kv?prefix=a/', 'DELETE /kv?prefix=a/: done'],
    ['team', 'DELETE /kv?prefix=a/', 'DELETE /kv?prefix=a/: 403 outside-limits'],
    ['team', 'GET /backup', 'GET /backup: 403 outside-limits'],
    ['root', 'DELETE /limits?prefix=a/', 'DELETE /limits?prefix=a/: done'],
    ['root', 'DELETE /limits?other=1', 'DELETE /limits: 400 bad-request'],
    ['root', 'DELETE /lock-holders/free', 'DELETE /lock-holders/free: done'],
  ])('has one line when %s sends %s', async (who, request, line) => {
    expect(await linesOf(overHttp, who, request)).toEqual([line]);
  });

  it.each(['done', '503 no-leader'])(
    'has one line for a forced release, with the owner and the result %s',
    async (result) => {
      const request = `DELETE /lock-holders?name=${(await heldLock()).name}`;
      if (result !== 'done') loseLeader();
      expect(await linesOf(overHttp, 'root', request)).toEqual([
        `${request} (owner: ann): ${result}`,
      ]);
    },
  );

  it.each(['done', '503 no-leader'])(
    'lists the keys that a transaction removes, with the result %s',
    async (result) => {
      await overHttp('ann', 'POST /txn', { then: steps('set', 'a', 'b') });
      if (result !== 'done') loseLeader();
      const txn = { then: steps('remove', 'a', 'b') };
      expect(await linesOf(overHttp, removers.pop()!, 'POST /txn', txn)).toEqual([
        `POST /txn removes 2 keys (a b): ${result}`,
      ]);
    },
  );
});
