import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { sizeText } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { likeContainer } from '@quorate/test-kit/clusters/memory-limit';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it, onTestFinished } from 'vitest';
import { send } from './coordination-requests.js';
import { delayingProxy, proxyHost } from './delaying-proxy.js';

const MB = 1_000_000;
const memory = 512 * 2 ** 20;
const valueBytes = 100_000;
const keys = (40 * MB) / valueBytes;

/** Three nodes with a round trip of 80 ms, and 40 MB in their store. n1 leads. */
async function distantCluster(linkMb: number, program?: string) {
  const env = { ...likeContainer, RAFT_HOST: '127.0.0.1', RAFT_ADVERTISE_HOST: proxyHost };
  const cluster = await Cluster.prepare(NodeProcess, 3, env);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const { nodes } = cluster;
  const current = nodes[0]!.program;
  const link = { roundTripMs: 80, bytesPerSecond: linkMb * MB };
  for (const node of nodes) {
    node.program = program ?? node.program;
    await delayingProxy(node.raftPort, link);
  }
  await Promise.all(nodes.map((node) => node.start()));
  const [leader, , follower] = nodes as [NodeProcess, NodeProcess, NodeProcess];
  await success(send(leader, 'POST /bootstrap'));
  for (const { id, raftPort } of nodes.slice(1)) {
    const path = `/join?nodeId=${id}&raftPort=${raftPort}&host=${proxyHost}`;
    await eventually(() => success(leader.fetch(path)));
  }
  expect(await cluster.settled()).toBe(leader);
  const load = new Load(leader);
  onTestFinished(() => load.end());
  await load.writes(40 * MB);
  return { leader, follower, load, current };
}

/** Overwrites the keys in turn with 5 MB/s, as far as the machine can. */
class Load {
  written = 0;
  #started = 0;
  #isEnding = false;
  readonly #begun = performance.now();
  readonly #writers: Promise<void>[];

  constructor(private readonly node: NodeProcess) {
    this.#writers = Array.from({ length: 32 }, () => this.#write());
  }

  get bytesPerSecond(): number {
    return (1000 * this.written) / (performance.now() - this.#begun);
  }

  async writes(bytes: number): Promise<void> {
    const target = this.written + bytes;
    await until(`${bytes} bytes are written`, () => this.written >= target, { withinMs: 300_000 });
  }

  async end(): Promise<void> {
    this.#isEnding = true;
    await Promise.all(this.#writers);
  }

  async #write(): Promise<void> {
    while (!this.#isEnding) {
      const count = this.#started++;
      const dueAt = this.#begun + (1000 * count * valueBytes) / (5 * MB);
      await pause(Math.max(0, dueAt - performance.now()));
      const value = randomBytes(valueBytes / 2).toString('hex');
      const put = () => success(send(this.node, `PUT /kv/key-${count % keys}`, value));
      await eventually(put);
      this.written += valueBytes;
    }
  }
}

/** Waits until the follower lags by less than the writes of half a second. */
function caughtUp(follower: NodeProcess, leader: NodeProcess): Promise<true> {
  const isNear = async () => {
    await pause(200);
    const { commitIndex } = await leader.status();
    return commitIndex - (await follower.status()).appliedIndex < 25;
  };
  return until(`${follower.id} has caught up`, isNear, { withinMs: 90_000 });
}

async function expectSameValues(one: NodeProcess, other: NodeProcess): Promise<void> {
  for (let key = 0; key < keys; key += 40) {
    const read = (node: NodeProcess) => node.fetch(`/kv/key-${key}`).then((got) => got.text());
    expect((await read(one)) === (await read(other)), `key-${key} is the same`).toBe(true);
  }
}

const transfersTo = ({ output }: NodeProcess) => output.match(/receiving the snapshot/g) ?? [];

it.each([100, 10])(
  'on a link of %i MB/s and 80 ms, a restarted follower catches up with one snapshot while 5 MB/s are written',
  async (linkMb) => {
    const { leader, follower, load } = await distantCluster(linkMb);
    const { term } = await leader.status();
    await follower.stop();
    await load.writes(120 * MB);
    await follower.start();
    const begun = performance.now();
    await caughtUp(follower, leader);
    const seconds = ((performance.now() - begun) / 1000).toFixed(1);
    const peaks = await Promise.all([leader, follower].map((node) => node.residentBytes('VmHWM')));
    const rate = sizeText(load.bytesPerSecond);
    console.info(`caught up in ${seconds} s at ${rate}/s; peaks ${peaks.map(sizeText).join(', ')}`);
    await load.end();
    expect(transfersTo(follower)).toHaveLength(1);
    expect(Math.max(...peaks)).toBeLessThan(memory);
    expect(await leader.status()).toMatchObject({ role: 'leader', term });
    expect(leader.output).not.toContain('cannot read entry');
    await expectSameValues(follower, leader);
  },
  600_000,
);

it.each(['leader', 'follower'])(
  'a snapshot of many pieces arrives if the %s runs the previous release',
  async (older) => {
    const { leader, follower, load, current } = await distantCluster(100, await olderProgram());
    await follower.stop();
    await load.writes(120 * MB);
    await load.end();
    if (older === 'leader') follower.program = current;
    else {
      await leader.end('SIGTERM');
      leader.program = current;
      await leader.start();
      await eventually(() => success(send(leader, 'POST /leadership/transfer?to=n1')));
    }
    await success(send(leader, 'POST /snapshot'));
    await follower.start();
    await caughtUp(follower, leader);
    expect(transfersTo(follower)).toHaveLength(1);
    await expectSameValues(follower, leader);
  },
  1_200_000,
);
