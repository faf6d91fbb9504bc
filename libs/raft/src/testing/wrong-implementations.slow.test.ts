import { setImmediate } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import type { Entry } from '../core/entry.js';
import type { Message } from '../core/message.js';
import type { SnapshotInfo, SnapshotMeta } from '../core/snapshot.js';
import { StorageError } from '../errors.js';
import type { LogStore, StoredState } from '../storage/log-store.js';
import { memoryLog } from '../storage/memory-log.js';
import type { SnapshotStore } from '../storage/snapshot-store.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import type { LocalIdentity } from '../transport/hello-parts.js';
import { memoryNetwork } from '../transport/memory-transport.js';
import type { Transport, TransportHandler } from '../transport/transport.js';
import { logStoreSuite } from './log-store-suite.js';
import { snapshotStoreSuite } from './snapshot-store-suite.js';
import type { SuiteCase } from './suite.js';
import { transportSuite } from './transport-suite.js';

/** Returns the members that replace those of a correct implementation. */
type Bug<T> = (correct: T) => Partial<T>;

function withBug<T extends object>(correct: T, bug: Bug<T>): T {
  const replaced = bug(correct);
  return new Proxy(correct, {
    get(_, name) {
      const member: unknown = Reflect.get(name in replaced ? replaced : correct, name);
      return typeof member === 'function' ? (member.bind(correct) as unknown) : member;
    },
  });
}

const blank =
  <T extends object>(create: () => T, bug: Bug<T>) =>
  () => {
    const store = withBug(create(), bug);
    return Promise.resolve(() => store);
  };

function testSuite<T, Subject>(
  suite: readonly SuiteCase<Subject>[],
  subjectWith: (bug: Bug<T>) => Subject,
  bugs: Record<string, Bug<T>>,
): void {
  const run = async (bug: Bug<T>) => {
    for (const each of suite) await each.run(subjectWith(bug));
  };
  test('passes a correct implementation', () => expect(run(() => ({}))).resolves.toBeUndefined());
  test.each(Object.entries(bugs))(
    'fails an implementation that %s, and says why',
    async (_, bug) => {
      const running = run(bug);
      await expect(running).rejects.toThrow();
      await expect(running).rejects.not.toThrow(/falsy value|(true|false) [!=]==? (true|false)/);
    },
  );
}

const asText = (data: Uint8Array) => Buffer.from(Buffer.from(data).toString());

describe('logStoreSuite', () => {
  test.each(['compact', 'readEntries'])(
    'leaves no unhandled rejection if `%s` fails during a write',
    async (method) => {
      vi.useRealTimers();
      const bug: Bug<LogStore> = (log) => ({
        write: (batch) => setImmediate().then(() => log.write(batch)),
        [method]: () => Promise.reject(new Error('broken')),
      });
      const runs = logStoreSuite.map((each) => {
        return each.run(() => {
          const log = withBug(memoryLog(), bug);
          return Promise.resolve(() => log);
        });
      });
      expect(await Promise.allSettled(runs)).toContainEqual({
        status: 'rejected',
        reason: new Error('broken'),
      });
    },
  );

  const changesWrites =
    (change: (write: LogWrite, batch: readonly LogWrite[]) => Partial<LogWrite>): Bug<LogStore> =>
    (log) => ({
      write: (batch) => log.write(batch.map((write) => ({ ...write, ...change(write, batch) }))),
    });
  const changesEntries = (change: (entry: Entry) => Partial<Entry>) =>
    changesWrites(({ entries }) => ({
      entries: [...entries].map((entry) => ({ ...entry, ...change(entry) })),
    }));

  testSuite(logStoreSuite, (bug: Bug<LogStore>) => blank(memoryLog, bug), {
    'skips a vote without entries': changesWrites(({ entries }) =>
      entries.length === 0 ? { hardState: null } : {},
    ),
    'skips a base without entries': changesWrites(({ entries }) =>
      entries.length === 0 ? { base: null } : {},
    ),
    'saves a vote only with a new term': (log) => {
      let term = 0;
      return changesWrites(({ hardState }) => {
        if (hardState === null || hardState.term === term) return { hardState: null };
        term = hardState.term;
        return {};
      })(log);
    },
    "takes the vote from a batch's last write": changesWrites((_, batch) => ({
      hardState: batch.at(-1)!.hardState,
    })),
    "takes a batch's first vote": changesWrites((_, batch) => ({
      hardState: batch.find(({ hardState }) => hardState !== null)?.hardState ?? null,
    })),
    'keeps the entries after a new base': (log) => {
      const written: Entry[] = [];
      return changesWrites(({ base, entries }) => {
        written.push(...entries);
        if (base === null || entries.length > 0) return {};
        return { entries: written.filter(({ index }) => index > base.index) };
      })(log);
    },
    'stores data as UTF-8 text': changesEntries(({ data }) => ({ data: asText(data) })),
    'serializes entries as if they were an array': changesWrites(({ entries }) => ({
      entries: Array.from(deserialize(serialize(entries)) as Entry[]).filter(Boolean),
    })),
    'lacks an entry type': changesEntries(({ type }) =>
      type === 'session' ? { type: 'command' } : {},
    ),
    'has 32-bit indexes': changesWrites(({ base }) => ({
      base: base && { ...base, index: base.index >>> 0 },
    })),
    'compacts one entry too many': (log) => ({ compact: (upTo) => log.compact(upTo + 1) }),
  });

  const changesState =
    (change: (state: StoredState) => object): Bug<LogStore> =>
    (log) => ({ open: (id) => log.open(id).then((state) => ({ ...state, ...change(state) })) });
  const run = async (variant: Bug<LogStore>) => {
    for (const each of logStoreSuite) await each.run(blank(memoryLog, variant));
  };

  test.each<[string, Bug<LogStore>]>([
    ['commitIndex', changesWrites(() => ({ commit: 0 }))],
    ['65536 bytes', changesEntries(({ data }) => ({ data: data.subarray(0, 65_536) }))],
    [
      'Uint8Array as the data of entry 1',
      changesState(({ entries }) => ({
        entries: [...entries].map((entry) => ({ ...entry, data: {} })),
      })),
    ],
  ])('names what is wrong: %s', (text, bug) => expect(run(bug)).rejects.toThrow(text));

  test('passes a store that returns the commit index of its last write', async () => {
    const running = run((log) => {
      let commitIndex = 0;
      return {
        ...changesState(() => ({ commitIndex }))(log),
        async write(batch) {
          await log.write(batch);
          commitIndex = batch.at(-1)!.commit;
        },
      };
    });
    await expect(running).resolves.toBeUndefined();
  });

  test('passes a store that names both clusters in its own words', async () => {
    const foreign = new StorageError('foreign', 'cluster c1, not cluster c2');
    const running = run((log) => ({
      adopt: (id) => (id === 'c2' ? Promise.reject(foreign) : log.adopt(id)),
    }));
    await expect(running).resolves.toBeUndefined();
  });
});

describe('snapshotStoreSuite', () => {
  const changesMeta =
    (change: (meta: SnapshotMeta) => Partial<SnapshotMeta>): Bug<SnapshotStore> =>
    (store) => ({ save: (meta, chunks) => store.save({ ...meta, ...change(meta) }, chunks) });
  const changesChunks =
    (change: (chunks: Uint8Array[]) => Uint8Array[]): Bug<SnapshotStore> =>
    (store) => ({ save: async (meta, chunks) => store.save(meta, change([...chunks])) });
  /** `open` returns another snapshot than the latest, if `isPreferred` says so. */
  const prefers =
    (isPreferred: (earlier: SnapshotInfo, later: SnapshotInfo) => boolean): Bug<SnapshotStore> =>
    (store) => {
      let chosen: SnapshotInfo | null = null;
      const stored = (snapshot: SnapshotInfo) => {
        if (chosen === null || !isPreferred(chosen, snapshot)) chosen = snapshot;
        return snapshot;
      };
      return {
        open: (volume) => store.open(volume).then(() => chosen),
        save: (meta, chunks) => store.save(meta, chunks).then(stored),
        async receive(snapshot, offset, data) {
          const received = await store.receive(snapshot, offset, data);
          if (received === snapshot.bytes) stored(snapshot);
          return received;
        },
      };
    };

  testSuite(snapshotStoreSuite, (bug: Bug<SnapshotStore>) => blank(memorySnapshots, bug), {
    'joins the chunks': changesChunks((chunks) => [Buffer.concat(chunks)]),
    'drops empty chunks': changesChunks((chunks) => chunks.filter(({ length }) => length > 0)),
    'stores data as UTF-8 text': changesChunks((chunks) => chunks.map(asText)),
    'has 32-bit indexes': changesMeta(({ index }) => ({ index: index >>> 0 })),
    'forgets a joint configuration': changesMeta(({ configuration }) => ({
      configuration: { ...configuration, outgoing: null },
    })),
    'forgets the features': changesMeta(({ configuration: { index, members, outgoing } }) => ({
      configuration: { index, members, outgoing },
    })),
    'sorts indexes as text': prefers((earlier, later) => `${earlier.index}` > `${later.index}`),
    'takes the last stored snapshot for the latest': prefers(() => false),
    'acknowledges a piece at any offset': (store) => ({
      receive: (snapshot, offset, data) =>
        store.receive(snapshot, offset, data).then((kept) => Math.max(kept, offset + data.length)),
    }),
  });
});

describe('transportSuite', () => {
  // A case waits 50 seconds for a message that never arrives. Here, that is one second of the network's fake time.
  beforeEach(() => {
    vi.useFakeTimers().setTimerTickMode('nextTimerAsync');
    vi.spyOn(performance, 'now').mockImplementation(() => Date.now() * 50);
  });
  afterEach(() => void vi.restoreAllMocks().useRealTimers());

  const sends =
    (change: (message: Message) => Message[]): Bug<Transport> =>
    (transport) => ({
      send(to, message) {
        for (const each of change(message)) transport.send(to, each);
      },
    });
  const omits =
    (callback: keyof TransportHandler): Bug<Transport> =>
    (transport) => ({
      listen: (handler) => transport.listen(withBug(handler, () => ({ [callback]: vi.fn() }))),
    });
  const identifies =
    (change: (identity: LocalIdentity) => LocalIdentity): Bug<Transport> =>
    (transport) => ({
      listen: (handler) =>
        transport.listen(withBug(handler, () => ({ identity: () => change(handler.identity()) }))),
    });
  const transportsWith = (bug: Bug<Transport>) => {
    const network = memoryNetwork();
    let hosts = 0;
    return (_id: string, address = `host${++hosts}:1`) => withBug(network.transport(address), bug);
  };

  testSuite(transportSuite, transportsWith, {
    'delivers a proposal twice': sends((message) =>
      message.type === 'propose-request' ? [message, message] : [message],
    ),
    'drops responses': sends((message) => (message.type.endsWith('-response') ? [] : [message])),
    'turns a pre-vote into a vote': sends((message) => [
      'preVote' in message ? { ...message, preVote: false } : message,
    ]),
    'sends a snapshot as UTF-8 text': sends((message) => [
      'data' in message ? { ...message, data: asText(message.data) } : message,
    ]),
    'has 32-bit indexes': sends((message) => [
      'lastIndex' in message ? { ...message, lastIndex: message.lastIndex >>> 0 } : message,
    ]),
    'copies messages with structuredClone': (transport) => ({
      listen: (handler) =>
        transport.listen(
          withBug(handler, () => ({
            received: (received) => handler.received(structuredClone(received)),
          })),
        ),
    }),
    'takes entries for an array': sends((message) => [
      'entries' in message && !Array.isArray(message.entries)
        ? { ...message, entries: [] }
        : message,
    ]),
    "drops an identity's founding claim": identifies(({ founding: _, ...rest }) => rest),
    "drops an identity's features": identifies(({ features: _, ...rest }) => rest),
    "drops a dialer's optional fields": (transport) => ({
      listen: (handler) =>
        transport.listen(
          withBug(handler, () => ({
            greeted: ({ acknowledged: _, ...rest }, to) => handler.greeted?.(rest, to),
          })),
        ),
    }),
    'reports no peer state': omits('peerState'),
    'reports no closed connection': omits('disconnected'),
    'reports no dialer': omits('greeted'),
  });
});
