import { join } from 'node:path';
import { embed, type EmbedOptions } from '@quorate/embed';
import type * as Raft from '@quorate/raft';
import { memoryNetwork, RaftNode, RefusedCommandError, type StateMachine } from '@quorate/raft';
import { replicate, Replicated } from '@quorate/typed';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { releasedEntries } from '@quorate/test-kit/released-entries';
import { describe, expect, it, onTestFinished } from 'vitest';
import { places } from './volumes/application.mjs';
import { unpack } from './volumes/archives.mjs';
import { restore, storesIn } from './volumes/restore.js';

const previous = await releasedEntries<typeof Raft>(['quorate/raft']);
const timeoutMs = 100_000;
const initial = { counts: {} as Record<string, number>, values: new Map<string, unknown>() };
type State = typeof initial;

/** A log of 0.1c holds calls, so its replay needs the actions that made it. */
const actions = {
  add: ({ counts }: State, sku: string, n: number) => (counts[sku] = (counts[sku] ?? 0) + n),
  take({ counts }: State, sku: string, n: number) {
    counts[sku]! -= n;
    if (counts[sku]! < 0) throw new Error(`too few of ${sku}`);
  },
  put: ({ values }: State, name: string, value: unknown) => void values.set(name, value),
};
const Stock = Replicated(initial, actions);
type Stock = Pick<InstanceType<typeof Stock>, 'add' | 'withKey'>;

const value = [new Set([3n]), new Date(0), Buffer.from([1])];
const stored = {
  counts: { snapshot: 7, log: 7 },
  values: new Map(places.map((place) => [place, value])),
};

const newFolder = () => temporaryFolder(onTestFinished);
const addressOf = (id: string) => `${id}.invalid:9000`;

/** @returns the folder with the volume of each member */
async function volumesOf(name: string, source = 'volume') {
  const folder = newFolder();
  if (source === 'volume') unpack(`library/${name}`, folder);
  else await restore(`library/${name}`, join(folder, 'n1'));
  return folder;
}

function placeIn(folder: string, id: string, network = memoryNetwork()) {
  return { id, ...storesIn(join(folder, id)), transport: network.transport(addressOf(id)) };
}

async function startReplicas(name: string, ids = ['n1', 'n2', 'n3'], options = {}) {
  const [folder, network] = [await volumesOf(name), memoryNetwork()];
  const start = async (id: string) => {
    const stock = new Stock();
    const node = await replicate(stock, { ...placeIn(folder, id, network), timeoutMs, ...options });
    onTestFinished(() => node.close());
    return { stock, node };
  };
  return Promise.all(ids.map(start));
}

async function startEmbedded(folder: string, options: EmbedOptions) {
  const variables = { RAFT_VOLUME_DIR: join(folder, 'n1') };
  const app = await embed({ ...options, variables, timeoutMs });
  onTestFinished(() => app.close());
  return app;
}

/** The idempotency keys, the claims of `once` and the runs of scheduled jobs still count, and new actions work. */
async function expectNothingRepeats(
  stock: Stock,
  node: Pick<RaftNode<unknown>, 'once' | 'oncePerPeriod'>,
) {
  expect(await stock.add('new', 1)).toBe(1);
  for (const place of places) {
    expect(await stock.withKey(place).add(place, 4)).toBe(7);
    expect(await node.once(place)).toBe(false);
    const run = (start: number) =>
      node.oncePerPeriod({ job: place, start, end: start + 1000 }, () => 'ran');
    expect([await run(1000), await run(2000)]).toEqual([undefined, 'ran']);
  }
}

describe('three replicas of 0.1c, whose logs hold calls,', () => {
  it.each([
    ['open with their state', '0.1c', {}],
    ['replay the switch to changes that 0.2 has logged', '0.1c-switched', { switched: 1 }],
  ])('%s', async (_, name, more) => {
    const replicas = await startReplicas(name);
    await expectNothingRepeats(replicas[0]!.stock, replicas[0]!.node);
    const counts = { ...stored.counts, ...more, new: 1 };
    for (const { stock } of replicas) {
      expect(await stock.read((state) => state)).toEqual({ ...stored, counts });
    }
  });

  it.each([
    [
      'their features are held',
      ['n1', 'n2', 'n3'],
      { holdFeatures: true },
      /holdFeatures|RAFT_HOLD_FEATURES/,
    ],
    ['a member is down', ['n1', 'n2'], {}, /n3/],
  ])('serve reads and reject actions while %s', async (_, ids, options, remedy) => {
    const { stock } = (await startReplicas('0.1c', ids, options))[0]!;
    expect(await stock.read((state) => state)).toEqual(stored);
    await eventually(() =>
      expect(stock.with({ timeoutMs: 1000 }).add('new', 1)).rejects.toMatchObject({
        code: 'older-member',
        outcome: 'not-applied',
        message: expect.stringMatching(remedy) as string,
      }),
    );
  });

  it('keep the state of the majority if they have diverged, and the other replica does not serve', async () => {
    const [n1, , n3] = await startReplicas('0.1c-diverged');
    await n1!.stock.add('log', 0);
    expect(await n1!.stock.read((state) => state)).toEqual(stored);
    await expect(n3!.stock.read((state) => state)).rejects.toMatchObject({ code: 'state-differs' });
  });

  it('have a backup that `replicate` restores', async () => {
    const stock = new Stock();
    const place = placeIn(await volumesOf('0.1c', 'backup'), 'n1');
    const node = await replicate(stock, { ...place, timeoutMs });
    onTestFinished(() => node.close());
    expect(await stock.read((state) => state)).toEqual(stored);
    await expectNothingRepeats(stock, node);
  });

  it('have a backup that `embed` restores with formerState', async () => {
    const stock = new Stock();
    const options = { states: { stock }, formerState: 'stock' };
    const { node, db } = await startEmbedded(await volumesOf('0.1c', 'backup'), options);
    expect(await stock.read((state) => state)).toEqual(stored);
    await db.set('key', 'value');
    await expectNothingRepeats(stock, node);
  });
});

describe.each(['volume', 'backup'])('`embed` with formerState opens the %s', (source) => {
  it.each([
    // Before 0.3, the log has no shapes of nested objects. Before 0.4, it has no marks for removed fields.
    ['0.2', {}, {}],
    ['0.3', { tax: 19 }, {}],
    ['0.4', { tax: 19 }, { retired: 2 }],
    ['0.16', { tax: 19 }, { retired: 2 }],
  ])('of `replicate` in %s, and repeats no migration', async (version, nested, returned) => {
    const settings = { currency: 'EUR', tax: 19 };
    const migrations = {
      1: {
        stopsOlderPrograms: false,
        migrate: () => expect.unreachable('The recorded release has run it.'),
      },
    };
    const stock = new (Replicated({ ...initial, settings, retired: 2 }, actions, { migrations }))();
    const options = { states: { stock }, formerState: 'stock' };
    const { node, db } = await startEmbedded(await volumesOf(version, source), options);
    await db.set('key', 'value');
    expect(await stock.read((state) => state)).toEqual({
      ...stored,
      ...returned,
      settings: { currency: 'EURO', ...nested },
    });
    await expectNothingRepeats(stock, node);
  });
});

it('typed state that filled the quota in 0.2 is replayed with the costs of 0.2', async () => {
  const stock = new Stock();
  await startEmbedded(await volumesOf('0.2-full'), { states: { stock } });
  expect(await stock.read(({ values }) => values.size)).toBe(72);
});

it('a state machine whose commands threw in 0.1b gets the same state and errors with RefusedCommandError', async () => {
  let words: string[] = [];
  const stateMachine: StateMachine<number> = {
    apply({ data }) {
      const word = Buffer.from(data).toString();
      if (word === 'bad') throw new RefusedCommandError('a bad word');
      return words.push(word);
    },
    snapshot: () => [Buffer.from(JSON.stringify(words))],
    restore: () => ({
      write: (chunk) => void (words = JSON.parse(Buffer.from(chunk).toString()) as string[]),
      finish: () => undefined,
    }),
  };
  const node = await RaftNode.open({ ...placeIn(await volumesOf('0.1b'), 'n1'), stateMachine });
  onTestFinished(() => node.close());
  const propose = (word: string, key: string) =>
    node.propose(Buffer.from(word), { key, timeoutMs });
  for (const [i, place] of places.entries()) {
    expect(await propose(place, place)).toMatchObject({ result: i + 1 });
    await expect(propose('bad', `bad ${place}`)).rejects.toThrow('a bad word');
  }
  expect(words).toEqual(places);
});

it('a log of 0.1c opens with its notes of a rollback and of another cluster', async () => {
  const { log } = storesIn(join(await volumesOf('0.1c-notes'), 'n1'));
  onTestFinished(() => log.close());
  expect((await log.open('n1')).notes).toEqual({
    rollback: { term: 3, index: 7 },
    claimants: [{ nodeId: 'n2', clusterId: 'c2', address: 'n2.invalid:9000' }],
  });
});

describe('a recovered volume of 0.19', () => {
  const stateMachine = {
    apply: () => 0,
    snapshot: () => [],
    restore: () => ({ write: () => undefined, finish: () => undefined }),
  };

  it('opens with its former members', async () => {
    const place = placeIn(await volumesOf('0.19-recovered'), 'n1');
    const node = await RaftNode.open({ ...place, stateMachine });
    onTestFinished(() => node.close());
    const former = ['n1', 'n2', 'n3'].map((id) => ({ id, address: addressOf(id) }));
    expect(node.status.configuration.formerMembers).toEqual(former);
  });

  it('takes writes after a rollback to the previous release', async () => {
    const dir = join(await volumesOf('0.19-recovered'), 'n1');
    const node = await previous.RaftNode.open({
      id: 'n1',
      stateMachine,
      log: previous.fileLog({ dir }),
      snapshots: previous.fileSnapshots({ dir: join(dir, 'snapshots') }),
      transport: previous.memoryNetwork().transport(addressOf('n1')),
    });
    onTestFinished(() => node.close());
    await expect(node.propose(Uint8Array.of(1), { timeoutMs })).resolves.toMatchObject({
      result: 0,
    });
  });
});

it('a log of 0.18 opens with its notes of the clusters before and after a recovery', async () => {
  const { log } = storesIn(join(await volumesOf('0.18-notes'), 'n1'));
  onTestFinished(() => log.close());
  expect((await log.open('n1')).notes).toEqual({
    rollback: null,
    claimants: [
      { nodeId: 'n2', clusterId: 'c1', address: 'n2.invalid:9000', kind: 'predecessor' },
      { nodeId: 'n3', clusterId: 'c1', address: 'n3.invalid:9000', kind: 'witness' },
      { nodeId: 'n4', clusterId: 'c4', address: 'n4.invalid:9000', kind: 'successor' },
    ],
    forgottenSuccessor: 'c3',
  });
});
