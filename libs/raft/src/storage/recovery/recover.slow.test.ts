import { beforeEach, describe, expect, test } from 'vitest';
import {
  decodeConfiguration,
  encodeConfiguration,
  type Configuration,
  type Member,
} from '../../core/configuration.js';
import { StorageError } from '../../errors.js';
import { entryOf, logWrite } from '../../testing/writes.js';
import { logParts } from '../disk-stores.js';
import { FaultyFiles, type Fault, type FileOperation } from '../files/faulty-files.js';
import { FileSnapshots } from '../snapshots/file-snapshots.js';
import { crashAt, randomFrom } from '../test/faults.js';
import { logOn } from '../test/small-log.js';
import type { OwnAddress } from './own-address.js';
import { recordPath, recoverOn } from './recover-on.js';

let fault: (operation: FileOperation) => Fault | null;
let random: () => number;
let files: FaultyFiles;

const options = { random: () => random(), fault: (operation: FileOperation) => fault(operation) };
const oneSegment = { segmentBytes: 65_536 };
const at = '2026-03-01T12:00:00.000Z';
const request = { dir: '/v', id: 'n1', reason: 'the rack burned down' };

beforeEach(() => {
  fault = () => null;
  random = () => 0.5;
  files = new FaultyFiles(options);
});

function snapshotsOn(files: FaultyFiles): FileSnapshots {
  return new FileSnapshots({ dir: '/s', files, retain: 2 });
}

function member(id: string): Member {
  const attributes = { http: `${id}:80` };
  return {
    id,
    address: `${id}:1`,
    incarnation: `i-${id}`,
    role: 'voter',
    promote: false,
    attributes,
  };
}

const three: Configuration = { members: ['n1', 'n2', 'n3'].map(member), outgoing: null };

/** Writes the log of a member. It has a committed command and one that may not be committed. */
async function writeMember(members = three): Promise<void> {
  const log = logOn(files, oneSegment);
  await log.open('n1');
  await log.adopt('c1');
  const configuration = Buffer.from(encodeConfiguration(members)).toString();
  const entries = [entryOf(1, 4, configuration, 'configuration'), entryOf(2, 4, 'committed')];
  await log.write([logWrite({ hardState: { term: 4, votedFor: 'n2' }, entries })]);
  await log.write([logWrite({ commit: 2, entries: [entryOf(3, 4, 'uncommitted')] })]);
  await log.close();
}

function recover(clusterId = 'c2') {
  return recoverOn(logParts('/v', files), request, { at, clusterId });
}

async function state() {
  const log = logOn(files, oneSegment);
  const state = await log.open('n1');
  await log.close();
  return state;
}

describe('recovery after a lost quorum', () => {
  test('makes the node the only voter of a new cluster, and keeps all its entries', async () => {
    await writeMember();
    await recover();
    const { identity, hardState, entries } = await state();
    expect(identity).toEqual({ nodeId: 'n1', incarnation: 'i1', clusterId: 'c2' });
    expect(hardState).toEqual({ term: 5, votedFor: 'n1' });
    expect([...entries].map(({ index, term, type }) => [index, term, type])).toEqual([
      [1, 4, 'configuration'],
      [2, 4, 'command'],
      [3, 4, 'command'],
      [4, 5, 'configuration'],
    ]);
    const alone = { ...member('n1'), incarnation: 'i1' };
    expect(decodeConfiguration(entries.at(3)!.data).members).toEqual([alone]);
  });

  test('is recorded in the volume and in the configuration', async () => {
    await writeMember();
    const record = await recover();
    expect(record).toMatchObject({
      at,
      reason: 'the rack burned down',
      nodeId: 'n1',
      role: 'voter',
      clusterId: 'c1',
      newClusterId: 'c2',
      members: three.members,
      term: 4,
      last: { index: 3, term: 4 },
      commitIndex: 2,
    });
    await recover('c3');
    const lines = (await files.read(recordPath('/v'))).toString().trimEnd().split('\n');
    expect(lines.map((line) => JSON.parse(line) as unknown)).toMatchObject([
      record,
      { clusterId: 'c2', newClusterId: 'c3', members: [{ id: 'n1' }] },
    ]);
    const { entries } = await state();
    const configuration = JSON.parse(Buffer.from(entries.at(3)!.data).toString()) as unknown;
    expect(configuration).toMatchObject({
      recovery: { at, reason: 'the rack burned down', from: 'c1' },
    });
  });

  test('continues after the snapshot if the log ends before it', async () => {
    await writeMember();
    const { identity } = await state();
    const snapshots = snapshotsOn(files);
    await snapshots.open(identity);
    const members = [member('n1'), member('n4')];
    const configuration = { index: 7, members, outgoing: [member('n5')] };
    await snapshots.save({ index: 9, term: 6, configuration }, [Buffer.from('state')]);
    await snapshots.close();
    const withSnapshots = { ...request, snapshots: snapshotsOn(files) };
    const record = await recoverOn(logParts('/v', files), withSnapshots, { at, clusterId: 'c2' });
    expect(record).toMatchObject({
      members: [...members, member('n5')],
      last: { index: 9, term: 6 },
    });
    const { base, commitIndex, entries } = await state();
    expect({ base, commitIndex }).toEqual({ base: { index: 9, term: 6 }, commitIndex: 9 });
    expect([...entries].map(({ index }) => index)).toEqual([10]);
  });

  test('can be repeated after a crash at any operation', async () => {
    await writeMember();
    let operations = 0;
    fault = () => {
      operations += 1;
      return null;
    };
    await recover();
    for (let crash = 1; crash <= operations; crash += 1) {
      fault = () => null;
      files = new FaultyFiles(options);
      random = randomFrom(crash);
      await writeMember();
      fault = crashAt(crash);
      await recover().catch((error: unknown) => expect(error).toBeInstanceOf(StorageError));
      fault = () => null;
      files = files.restart(random() < 0.5 ? 'kill' : 'power-loss', options);
      const { identity, entries } = await state();
      if (entries.length > 3) expect(identity.clusterId).toBe('c2');
      const { length } = entries;
      const again = await recover('c3');
      expect((await state()).entries).toHaveLength(length + 1);
      const lines = (await files.read(recordPath('/v'))).toString().trimEnd().split('\n');
      expect(JSON.parse(lines.at(-1)!)).toEqual(again);
      expect(lines.length).toBeGreaterThanOrEqual(identity.clusterId === 'c1' ? 1 : 2);
    }
  });
});

describe('the address that a recovery records', () => {
  async function recordedWith(addresses: OwnAddress): Promise<string | undefined> {
    const { address } = await recoverOn(
      logParts('/v', files),
      { ...request, ...addresses },
      { at, clusterId },
    );
    const { entries } = await state();
    const configuration = decodeConfiguration(entries.at(entries.length - 1)!.data);
    expect(configuration.members).toMatchObject([{ id: 'n1', address }]);
    return address;
  }
  const clusterId = 'c2';

  test('is the one in the last configuration, unless another is given', async () => {
    await writeMember();
    expect(await recordedWith({ fallbackAddress: '127.0.0.1:9000' })).toBe('n1:1');
    expect(await recordedWith({ address: 'n1.example:1' })).toBe('n1.example:1');
  });

  test('is the fallback address for a removed node, and recovery is refused without one', async () => {
    const others = { members: [member('n2'), member('n3')], outgoing: null };
    await writeMember(others);
    await expect(recordedWith({})).rejects.toThrow(
      'has no address of n1. Nothing was changed. Give its address.',
    );
    expect(await recordedWith({ fallbackAddress: 'n1:7' })).toBe('n1:7');
  });

  test('must have the form host:port', async () => {
    await writeMember();
    await expect(recordedWith({ address: 'n1' })).rejects.toThrow('host:port, not "n1"');
    expect((await state()).identity.clusterId).toBe('c1');
  });
});

describe('recovery is refused', () => {
  test('if the directory contains no volume, and creates none', async () => {
    await files.makeDirectory('/v');
    await expect(recover()).rejects.toThrow(/\/v contains no volume to recover.*RAFT_VOLUME_DIR/);
    expect(await files.list('/v')).toEqual([]);
  });

  test('if the node belongs to no cluster', async () => {
    await state();
    await expect(recover()).rejects.toThrow('n1 belongs to no cluster yet');
  });

  test('if the volume belongs to another node, or the node runs', async () => {
    await writeMember();
    const other = recoverOn(
      logParts('/v', files),
      { ...request, id: 'n2' },
      { at, clusterId: 'c2' },
    );
    await expect(other).rejects.toMatchObject({ code: 'foreign' });
    const log = logOn(files, oneSegment);
    await log.open('n1');
    await expect(recover()).rejects.toMatchObject({ code: 'in-use' });
    await log.close();
    await recover();
  });

  test('if no reason is given, or entries are missing', async () => {
    await writeMember();
    const withoutReason = recoverOn(
      logParts('/v', files),
      { ...request, reason: ' ' },
      { at, clusterId: 'c2' },
    );
    await expect(withoutReason).rejects.toThrow('the recovery of n1 needs a reason');
    const log = logOn(files, oneSegment);
    await log.open('n1');
    await log.write([logWrite({ base: { index: 8, term: 5 } })]);
    await log.close();
    await expect(recover()).rejects.toMatchObject({ code: 'corrupt' });
    expect((await state()).identity.clusterId).toBe('c1');
  });
});
