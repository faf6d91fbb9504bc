import { describe, expect, test } from 'vitest';
import type { RaftNodeOptions } from '../../driver/options.js';
import type { StateMachine } from '../../replica/state-machine.js';
import { quickElections, TestCluster, word } from '../test/cluster.js';
import { KeptWords, TestSnapshots } from '../test/snapshots.js';
import { scanState } from './scan-state.js';

/** Loops over its live list, and counts the snapshots that are open at the same time. */
class LiveWords extends KeptWords {
  open = 0;
  mostOpen = 0;

  override *snapshot(): Generator<Uint8Array> {
    this.mostOpen = Math.max(this.mostOpen, ++this.open);
    try {
      yield* this.chunks();
    } finally {
      this.open--;
    }
  }

  protected *chunks(): Generator<Uint8Array> {
    for (const text of this.list) yield word(text);
  }
}

class StableWords extends LiveWords {
  readonly hasStableSnapshots = true;

  protected override *chunks(): Generator<Uint8Array> {
    yield* this.list.map(word);
  }
}

async function started(
  cluster: TestCluster,
  stateMachine: StateMachine<number>,
  options: Partial<RaftNodeOptions<number>> = { snapshots: new TestSnapshots() },
) {
  const { node } = await cluster.open('n1', { stateMachine, ...options });
  await node.bootstrap({ listenMs: 0 });
  const write = (...texts: string[]) => Promise.all(texts.map((one) => node.propose(word(one))));
  await write('a', 'b');
  /** Resolves with the scanned text, or with the reason why there is none. */
  const scan = async (ahead: number, { waitMs = 50_000, signal = never } = {}) => {
    let text = '';
    const add = (chunk: Uint8Array) => void (text += Buffer.from(chunk).toString());
    const index = node.status.appliedIndex + ahead;
    const result = await scanState(node, { index, waitMs, signal, write: add });
    return result === 'read' ? text : result;
  };
  return { node, write, scan };
}

const never = new AbortController().signal;

describe.each([LiveWords, StableWords])('a scan of %o', (Machine) => {
  test('shows the state at its index, also in the middle of a batch of entries', async () => {
    await using cluster = new TestCluster(quickElections);
    const { write, scan } = await started(cluster, new Machine());
    const scanned = scan(2);
    await write('c', 'd', 'e', 'f');
    expect(await scanned).toBe('abcd');
  });

  test('holds no command while it waits for its index', async () => {
    await using cluster = new TestCluster(quickElections);
    const { write, scan } = await started(cluster, new Machine());
    const scanned = scan(2);
    await write('c');
    expect(await scan(0)).toBe('busy');
    await write('d');
    expect(await scanned).toBe('abcd');
  });

  test('writes no entry and no snapshot', async () => {
    await using cluster = new TestCluster(quickElections);
    const { node, scan } = await started(cluster, new Machine());
    const { lastIndex } = node.status;
    expect(await scan(0)).toBe('ab');
    expect(node.status).toMatchObject({ lastIndex, snapshotIndex: 0 });
  });

  test('does not start during a snapshot or another scan', async () => {
    await using cluster = new TestCluster(quickElections);
    const machine = new Machine();
    const { node, scan } = await started(cluster, machine);
    const [, scanned] = await Promise.all([node.snapshot(), scan(0)]);
    expect(scanned).toBe('busy');
    expect(await Promise.all([scan(0), scan(0)])).toEqual(['ab', 'busy']);
    expect(machine.mostOpen).toBe(1);
  });

  test('delays a snapshot until it has ended', async () => {
    await using cluster = new TestCluster(quickElections);
    const machine = new Machine();
    const { node, scan } = await started(cluster, machine);
    const { appliedIndex: index } = node.status;
    expect(await Promise.all([scan(0), node.snapshot()])).toMatchObject(['ab', { index }]);
    expect(machine.mostOpen).toBe(1);
  });

  test('ends with its signal, and lets commands and snapshots continue', async () => {
    await using cluster = new TestCluster(quickElections);
    const machine = new Machine();
    const { node, write, scan } = await started(cluster, machine);
    const control = new AbortController();
    const scanned = scan(0, { signal: control.signal });
    control.abort();
    await expect(scanned).rejects.toMatchObject({ code: 'aborted' });
    expect(machine.open).toBe(0);
    await write('c');
    await node.snapshot();
  });
});

test('a scan reports an index that the node has passed, or does not reach in time', async () => {
  await using cluster = new TestCluster(quickElections);
  const { scan } = await started(cluster, new LiveWords());
  expect(await scan(-1)).toBe('passed');
  expect(await scan(1, { waitMs: 1 })).toBe('behind');
});

test('a waiting scan ends when its node closes', async () => {
  await using cluster = new TestCluster(quickElections);
  const { node, scan } = await started(cluster, new LiveWords());
  const rejected = expect(scan(1)).rejects.toMatchObject({ code: 'stopped' });
  await node.close();
  await rejected;
});

test('canonicalState replaces the snapshot, and may loop over live data', async () => {
  class Canonical extends StableWords {
    readonly raftExtensions = this;

    *canonicalState() {
      for (const text of this.list) yield word(text.toUpperCase());
    }
  }
  await using cluster = new TestCluster(quickElections);
  const { write, scan } = await started(cluster, new Canonical());
  const scanned = scan(1);
  await write('c', 'd', 'e');
  expect(await scanned).toBe('ABC');
});

test.each([
  ['throws', () => [word(BigInt(0.5).toString())], 'cannot be read'],
  ['returns text', () => ['text'], 'canonicalState must return'],
  ['is async', () => Promise.resolve([]), 'It cannot be async'],
])('a canonicalState that %s fails only the scan', async (_, canonicalState, message) => {
  await using cluster = new TestCluster(quickElections);
  const machine = Object.assign(new LiveWords(), { raftExtensions: { canonicalState } });
  const { node, write, scan } = await started(cluster, machine as StateMachine<number>);
  await Promise.all([expect(scan(1)).rejects.toThrow(message), write('c', 'd')]);
  await node.snapshot();
});

test('a node without snapshots rejects a scan', async () => {
  await using cluster = new TestCluster(quickElections);
  const { scan } = await started(cluster, { apply: () => 0 }, {});
  await expect(scan(0)).rejects.toThrow('takes no snapshots');
});
