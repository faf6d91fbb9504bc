import { createServer } from 'node:https';
import { connect, connectNode } from '@quorate/client';
import { Consistency, maxValueBytes } from '@quorate/contract';
import { listenOnFreePort } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { isDeep } from '@quorate/test-kit/properties';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Authority } from '../../../libs/raft/src/transport/test/certificates.js';
import { clientKinds, losingAnswers } from './client-kinds.js';

let cluster: Cluster<HostedNode>;
let urls: string[];

beforeAll(async () => {
  cluster = await Cluster.start(HostedNode, 3);
  urls = cluster.nodes.map(({ url }) => url);
});

afterAll(() => cluster[Symbol.asyncDispose]());

const kinds = clientKinds(() => urls);

describe.each([...kinds, ['one node', () => connectNode(urls[1]!)]])(
  'the client of %s',
  (name, open) => {
    it('returns keys and values exactly as they were written', async () => {
      const db = open();
      for (const key of ['..', 'a//b?c=%20&d+#', '\ufeff😀\r\n\0']) {
        for (const value of ['', key, Uint8Array.of(0, 255, 128), Buffer.from('\ufeffä')]) {
          await db.set(key, value);
          expect(await db.getBytes(key)).toEqual(new Uint8Array(Buffer.from(value)));
        }
        expect(await db.get(key)).toBe('\ufeffä');
        expect(await db.remove(key)).toMatchObject({ existed: true });
        expect([await db.get(key), await db.getJson(key)]).toEqual([null, undefined]);
      }
    });

    it('writes on conditions, and reads with each consistency', async () => {
      const db = open();
      const { index } = await db.set(name, '1', { ifAbsent: true });
      const failed = { code: 'condition-failed', outcome: 'not-applied', index };
      await expect(db.set(name, '2', { ifAbsent: true })).rejects.toMatchObject(failed);
      await expect(db.remove(name, { ifIndex: 1 })).rejects.toMatchObject(failed);
      const { index: minIndex } = await db.set(name, '3', { ifIndex: index });
      for (const consistency of Consistency.options) {
        expect(await db.getEntry(name, { consistency, minIndex })).toMatchObject({
          value: '3',
          createdIndex: index,
          version: 2,
        });
      }
    });
  },
);

describe.each(kinds)('the client of %s', (_kind, open) => {
  it('writes, lists and removes more keys than fit into a request, and leaves no session', async () => {
    const root = open();
    const db = root.withPrefix('scope/');
    const before = (await root.status()).sessions;
    const keys = Array.from({ length: 1010 }, (_, i) => `many/${1000 + i}`);
    await Promise.all(keys.map((key) => db.set(key, key)));
    const listed = async (options = {}) => {
      const found = [];
      for await (const { key } of db.list('many/', options)) found.push(key);
      return found;
    };
    expect(await listed()).toEqual(keys);
    for (const keysOnly of [false, true]) {
      expect(await listed({ after: keys[1], limit: 1003, keysOnly })).toEqual(keys.slice(2, 1005));
      const backwards = await listed({ after: keys[1005], limit: 1003, keysOnly, reverse: true });
      expect(backwards).toEqual(keys.slice(2, 1005).toReversed());
    }
    expect(await listed({ reverse: true })).toEqual(keys.toReversed());
    const prefixed = db.withPrefix('many/');
    expect(await prefixed.count('', { after: '', reverse: true })).toBe(keys.length);
    expect((await prefixed.list('', { after: '', reverse: true }).next()).done).toBe(false);
    expect(await db.count('many/', { after: keys[9] })).toBe(1000);
    expect(await db.count('many/', { after: keys[9], reverse: true })).toBe(9);
    expect((await db.list('many/').next()).value?.text()).toBe(keys[0]);
    const { value } = await db.list('many/', { keysOnly: true }).next();
    expect(value).toEqual({ key: keys[0], bytes: 9, index: expect.any(Number) as number });
    expect(await listed({ limit: 0 })).toEqual([]);
    await expect(listed({ limit: -1 })).rejects.toThrow('limit');
    expect(await db.removePrefix('many/')).toEqual({ removed: 1010 });
    await root.close();
    const other = open();
    await expect
      .poll(async () => (await other.status()).sessions, { timeout: 20_000 })
      .toBeLessThanOrEqual(before);
  });

  it.runIf(isDeep)('reads more large values at once than fit into an answer', async () => {
    const db = open();
    await db.set('large', new Uint8Array(maxValueBytes).fill(255));
    const values = await Promise.all(Array.from({ length: 8 }, () => db.getBytes('large')));
    expect(values.map((value) => value?.length)).toEqual(Array(8).fill(maxValueBytes));
  });

  it('fails only the wrong calls of a batch', async () => {
    const db = open();
    await Promise.all([db.set('bytes', Uint8Array.of(255)), db.set('text', 'text')]);
    const wrong = [
      ['bad-request', db.set('', '1')],
      ['payload-too-large', db.set('a', 'x'.repeat(9 * maxValueBytes))],
      ['invalid-argument', db.set('a', 1 as never)],
      ['invalid-argument', db.set('a', '1', { ifIndex: 0.5 })],
      ['invalid-argument', db.setJson('a', 1n)],
      ['invalid-argument', db.set('\ud800', '1')],
      ['invalid-argument', db.removePrefix('')],
      ['not-text', db.get('bytes')],
      ['not-json', db.getJson('text')],
    ] as const;
    await Promise.all([
      expect(db.get('text')).resolves.toBe('text'),
      ...wrong.map(([code, call]) =>
        expect(call).rejects.toMatchObject({ code, outcome: 'not-applied' }),
      ),
    ]);
  });

  it('applies a write once although its answers are lost', async () => {
    const db = open(losingAnswers('POST /batch', 2));
    const [{ index }] = await Promise.all([
      db.set('once', '1'),
      db.set('first', '1', { ifAbsent: true }),
    ]);
    expect(await db.getEntry('once')).toMatchObject({ index, version: 1 });
  });

  it('copies the bytes that it takes and returns', async () => {
    const db = open();
    const bytes = Uint8Array.of(255, 1);
    const written = db.set('copied', bytes);
    bytes.fill(0);
    await written;
    (await db.getBytes('copied'))!.fill(0);
    expect(await db.getBytes('copied')).toEqual(Uint8Array.of(255, 1));
  });

  it('refuses parameters and changes of members that REST refuses', async () => {
    const db = open();
    const refused = (message: RegExp) => ({
      code: 'bad-request',
      status: 400,
      message: expect.stringMatching(message) as string,
    });
    await expect(db.get('a', { minIndex: -1 })).rejects.toMatchObject(refused(/^minIndex='-1'/));
    await expect(db.unlock('a', { ifToken: 0.5 })).rejects.toMatchObject(refused(/^token='0.5'/));
    await expect(db.changeMembers([])).rejects.toMatchObject(refused(/^changes/));
    await expect(db.changeMembers([{ type: 'promote', id: 'n9' }])).rejects.toMatchObject({
      code: 'unknown-member',
      outcome: 'not-applied',
    });
  });

  it('follows keys and locks, and resumes after a cursor', async () => {
    const db = open();
    await db.set('seen/a', Uint8Array.of(255));
    const events = db.watch({ prefix: 'seen/', lock: 'seen' });
    const reset = (await events.next()).value!;
    expect(reset).toMatchObject({ type: 'reset', items: [{ key: 'seen/a', value: '/w==' }] });
    await db.campaign('seen', () => db.remove('seen/a'), { value: 'me' });
    for (const watch of [
      events,
      db.watch({ key: 'seen/a', lock: 'seen' }, { after: reset.cursor }),
    ]) {
      for (const change of [{ holder: { value: 'me' } }, { type: 'remove' }, { holder: null }]) {
        expect((await watch.next()).value).toMatchObject({ changes: [change] });
      }
    }
  });

  it('mirrors more than a stream holds at once', async () => {
    const db = open();
    const value = 'x'.repeat(100_000);
    await Promise.all(Array.from({ length: 20 }, (_, i) => db.set(`wide/${i}`, value)));
    expect((await db.mirror('wide/').next()).value?.size).toBe(20);
  });

  it('reports the status and the members, and takes a backup with every write before', async () => {
    const db = open();
    const { index } = await db.set('saved', 'in the backup');
    const backup = await db.backup();
    const file = Buffer.from(await new Response(backup.body).arrayBuffer());
    expect(backup.index).toBeGreaterThanOrEqual(index);
    expect(file).toHaveLength(backup.bytes);
    expect(file.includes('in the backup')).toBe(true);
    const { members } = await db.members();
    expect(members.map(({ id }) => id).sort()).toEqual(['n1', 'n2', 'n3']);
    expect(await db.status()).toMatchObject({ members, keys: await db.count() });
  });
});

describe('the client over HTTP', () => {
  it('asks members at the given URLs if their published ones cannot be reached', async () => {
    const mapped = (url: string, init: RequestInit) =>
      url.includes('/mapped/')
        ? fetch(url.replace('/mapped', ''), init)
        : Promise.reject(new TypeError('no route'));
    const db = connect(
      urls.slice(1).map((url) => `${url}/mapped`),
      { fetch: mapped },
    );
    expect(await db.memberStatuses()).toMatchObject([
      { error: { code: 'unreachable' } },
      { status: { id: 'n2' } },
      { status: { id: 'n3' } },
    ]);
  });

  it('names an untrusted certificate, and a node without TLS', async () => {
    const { key, cert } = await (await Authority.create('unknown')).issue('localhost');
    await using server = createServer({ key, cert });
    const port = await listenOnFreePort(server);
    await expect(connect(`https://127.0.0.1:${port}`).set('a', '1')).rejects.toThrow(
      /not trusted.*NODE_EXTRA_CA_CERTS.*Nothing was changed/,
    );
    await expect(connect(urls[0]!.replace('http', 'https')).get('a')).rejects.toThrow(
      'does not use TLS',
    );
  });
});
