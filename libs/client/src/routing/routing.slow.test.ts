import { describe, expect, it, vi } from 'vitest';
import { connect, connectNode } from '../connect.js';
import { later } from '../test/coordination-helpers.js';
import { after, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';

const refused = systemError('ECONNREFUSED');
const lastRead = (cluster: FakeCluster) => cluster.to('GET /kv').at(-1)?.base;
const bases = (cluster: FakeCluster) => [...new Set(cluster.received.map(({ base }) => base))];

/** Makes calls until the client has asked all nodes that it may ask. */
async function inUse(cluster: FakeCluster, ...given: Parameters<FakeCluster['connect']>) {
  const db = cluster.connect(...given);
  for (let i = 0; i < 3; i++) expect(await after(2100, db.get('a'))).toBe('a');
  return db;
}

describe('the client', () => {
  it('finds the leader at its published URL', async () => {
    const cluster = new FakeCluster();
    await inUse(cluster, 'http://n1');
    expect(lastRead(cluster)).toBe('http://n2');
  });

  it.each(['down', 'paused', 'cut off'])(
    'moves a write on when the leader is %s',
    async (fault) => {
      const cluster = new FakeCluster();
      const db = await inUse(cluster);
      await after(0, db.set('a', '1'));
      cluster.intercept = ({ node, route }) => {
        if (node !== 'n2') return undefined;
        if (fault === 'down') return refused;
        const isAnswered = fault === 'cut off' && route === 'GET /status';
        return isAnswered ? cluster.status('n2', { role: 'leader', term: 1 }) : 'silence';
      };
      Object.assign(cluster, { leader: 'n3', term: 2 });
      expect(await after(400, db.set('a', '2'))).toMatchObject({ term: 2 });
    },
  );

  it('sends a local read to the first given node that answers', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster, 'http://n3,http://n1,http://n2');
    cluster.intercept = ({ node }) => (node === 'n3' ? refused : undefined);
    expect(await after(0, db.get('a', { consistency: 'local' }))).toBe('a');
    expect(lastRead(cluster)).toBe('http://n1');
  });

  it('asks its home for the status every two seconds while it is in use, and never while it is idle', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect();
    for (let i = 0; i < 60; i++) await after(100, db.get('a'));
    await vi.advanceTimersByTimeAsync(60_000);
    const asked = cluster.to('GET /status').map(({ node }) => node);
    expect(asked).toEqual(['n1', 'n2', 'n3', 'n2', 'n2']);
  });

  it('follows no redirect, and says so', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = () => new Response(null, { status: 301 });
    expect(String(await after(0, cluster.connect().get('a')))).toContain('It is a redirect');
    expect(new Set(cluster.received.map(({ init }) => init.redirect))).toEqual(new Set(['manual']));
  });

  it('waits for a slow leader, and repeats the request only when its connection seems lost', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster);
    cluster.answer('GET /kv', 'silence');
    const call = db.get('a');
    expect(await after(5000, call)).toBe('open');
    expect(await after(2000, call)).toBe('a');
  });

  it('names the whole wait of a call whose attempts got no answer', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster);
    cluster.intercept = () => 'silence';
    expect(await after(9000, db.get('a', { timeoutMs: 9000 }))).toMatchObject({
      message: expect.stringContaining('has waited 9000 ms in all') as string,
    });
  });

  it('notices a lost connection just as soon after many refusals', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster);
    const refusals = Array.from({ length: 5 }, () =>
      refusal(503, 'no-leader', { retryable: true }),
    );
    cluster.answer('GET /kv', ...refusals, 'silence');
    expect(await after(7000, db.get('a'))).toBe('a');
  });

  it('waits for a cluster that restarts', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster);
    cluster.intercept = () => refused;
    const call = db.get('a');
    expect(await after(5000, call)).toBe('open');
    cluster.intercept = ({ node }) => (node === 'n2' ? refused : undefined);
    expect(await after(500, call)).toBe('a');
  });

  it("reports the node's reason when retries do not help in time", async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ route }) =>
      route === 'GET /status' ? undefined : refusal(503, 'no-leader', { retryable: true });
    expect(await after(15_000, cluster.connect().set('a', '1'))).toMatchObject({
      code: 'no-leader',
      outcome: 'not-applied',
    });
    expect(cluster.to('POST /sessions').length).toBeLessThan(160);
  });

  it('waits for an election when its first URL leads to a removed member', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ node, route }) => {
      if (route === 'GET /status') return cluster.status(node, { role: 'follower', leader: null });
      return node === 'n1'
        ? refusal(503, 'removed')
        : refusal(503, 'no-leader', { retryable: true });
    };
    const call = cluster.connect().set('a', '1');
    expect(await after(2000, call)).toBe('open');
    cluster.intercept = ({ node, route }) =>
      node === 'n1' && route !== 'GET /status' ? refusal(503, 'removed') : undefined;
    expect(await after(300, call)).toMatchObject({ index: 1 });
  });

  it('waits for the last member while it is silent and the other two are removed', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster);
    let isSilent = true;
    cluster.intercept = ({ node, route }) => {
      if (node === 'n1' && route === 'GET /status') return cluster.status(node, { leader: null });
      if (node === 'n1') return isSilent ? 'silence' : undefined;
      return route === 'GET /status' ? undefined : refusal(503, 'removed');
    };
    const call = db.set('a', '1');
    expect(await after(1000, call)).toBe('open');
    isSilent = false;
    expect(await after(7000, call)).toMatchObject({ index: 1 });
  });

  it('waits for the last member while it restarts and the other two are removed', async () => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster);
    let isDown = true;
    cluster.intercept = ({ node, route }) => {
      if (node === 'n1') return isDown ? refused : undefined;
      return route === 'GET /status' ? undefined : refusal(503, 'removed');
    };
    const call = db.set('a', '1');
    expect(await after(1000, call)).toBe('open');
    isDown = false;
    expect(await after(500, call)).toMatchObject({ index: 1 });
  });

  it('fails after one attempt at each node if no node will ever serve the call', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ route }) => (route === 'GET /kv' ? refusal(503, 'removed') : undefined);
    expect(await after(0, cluster.connect().get('a'))).toMatchObject({ code: 'removed' });
    expect(cluster.to('GET /kv').map(({ node }) => node)).toEqual(['n2', 'n1', 'n3']);
  });

  it.each([404, 500])("repeats a write after a proxy's own %i", async (status) => {
    const cluster = new FakeCluster();
    const db = await inUse(cluster, 'http://n1', { discover: false });
    cluster.answer('POST /batch', new Response('<html>', { status }));
    expect(await after(100, db.set('a', '1'))).toMatchObject({ index: 1 });
  });

  it('does not repeat a request that is too long for a proxy', async () => {
    const cluster = new FakeCluster();
    cluster.answer('GET /kv', new Response('<html>', { status: 414 }));
    expect(await after(0, cluster.connect().get('a'))).toMatchObject({
      about: 'call',
      status: 414,
    });
  });

  it.each([connect, connectNode])(
    'keeps an unexpected exception as the cause (%#)',
    async (open) => {
      const cluster = new FakeCluster();
      const cause = new RangeError('A bug.');
      const safeParse = () => {
        throw cause;
      };
      const db = open('http://n1', { fetch: cluster.fetch });
      const error = await after(
        10,
        db.request({ method: 'POST', path: '/snapshot' }, { safeParse }),
      );
      expect(error).toMatchObject({ code: 'unexpected', outcome: 'unknown', cause });
      expect(String(error)).toContain('RangeError: A bug.');
    },
  );

  it('does not repeat a removal of a prefix that may have been applied', async () => {
    const cluster = new FakeCluster();
    cluster.answer('DELETE /kv', refusal(504, 'deadline', { retryable: true, outcome: 'unknown' }));
    expect(await after(100, cluster.connect().removePrefix('a'))).toMatchObject({
      outcome: 'unknown',
    });
    expect(cluster.to('DELETE /kv')).toHaveLength(1);
  });

  it('does not report not-applied after it has removed a part of a prefix', async () => {
    const cluster = new FakeCluster();
    const part = Response.json({ index: 1, term: 1, removed: 1000, more: true });
    cluster.answer('DELETE /kv', part, refusal(401, 'unauthorized'));
    expect(await after(10, cluster.connect().removePrefix('a'))).toMatchObject({
      outcome: 'unknown',
    });
  });

  it('leaves no request to a paused node and no timer behind', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ node }) => (node === 'n1' ? 'silence' : undefined);
    expect(await after(100, cluster.connect().get('a'))).toBe('a');
    expect(cluster.received[0]?.init.signal?.aborted).toBe(true);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('of one node sends one request, and no other after a failure', async () => {
    const cluster = new FakeCluster();
    cluster.answer('PUT /kv', refusal(503, 'no-leader', { retryable: true }));
    const node = connectNode('http://n1', { fetch: cluster.fetch });
    expect(await after(1000, node.set('a', '1'))).toMatchObject({ code: 'no-leader', status: 503 });
    expect(cluster.received).toHaveLength(1);
  });
});

describe('a published URL', () => {
  it.each(['nothing', 'another cluster'])('gets no call if %s answers there', async (what) => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ node }) => {
      if (node === 'n1') return undefined;
      return what === 'nothing'
        ? 'silence'
        : cluster.status(node, { clusterId: 'theirs', term: 9 });
    };
    await inUse(cluster, 'http://n1/staging/');
    expect(cluster.to('GET /kv').map(({ base }) => base)).toEqual(
      Array(3).fill('http://n1/staging'),
    );
  });

  it.each([
    ['with http after https', 'https://n1,http://n3', 'http://n2', { token: 'secret' }],
    ["on the client's own machine", 'https://n1', 'https://localhost:8000', {}],
    ['with discover: false', 'https://n1', 'https://n2', { discover: false }],
  ])('gets no request %s', async (_, given, published, options) => {
    const cluster = new FakeCluster();
    cluster.published = () => published;
    await inUse(cluster, given, options);
    expect(bases(cluster)).toEqual(['https://n1']);
  });
});

describe('a client with the URL of the leader alone', () => {
  const finalErrors = {
    'is removed': () => refusal(503, 'removed'),
    'is behind a proxy that responds with 403': () => new Response('<html>', { status: 403 }),
    'has an expired certificate': () => systemError('CERT_HAS_EXPIRED'),
  };

  it.each(Object.entries(finalErrors))('moves to another member if it %s', async (_, error) => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    await after(10, db.get('a'));
    cluster.intercept = ({ node }) => (node === 'n2' ? error() : undefined);
    Object.assign(cluster, { leader: 'n3', term: 2 });
    expect(await after(10, Promise.all([db.get('a'), db.set('a', '1')]))).toMatchObject([
      'a',
      { term: 2 },
    ]);
  });

  it('moves to another member if that node was removed before the first call', async () => {
    const cluster = new FakeCluster();
    Object.assign(cluster, { leader: 'n3', members: ['n1', 'n3'] });
    cluster.intercept = ({ node, route }) => {
      if (node !== 'n2') return undefined;
      const status = cluster.status(node, { leader: null });
      return route === 'GET /status' ? later(20, status) : refusal(503, 'removed');
    };
    expect(await after(50, cluster.connect('http://n2').get('a'))).toBe('a');
  });

  it('waits for a slower member if another cluster responds at a published URL', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    await after(10, db.get('a'));
    cluster.intercept = ({ node, route }) => {
      if (node === 'n1') return cluster.status(node, { clusterId: 'theirs' });
      if (node === 'n2') return refusal(503, 'removed');
      return route === 'GET /status' ? later(20, cluster.status(node)) : undefined;
    };
    expect(await after(50, db.get('a'))).toBe('a');
  });

  it('asks members that are down at most every two seconds, and again when they are back', async () => {
    const cluster = new FakeCluster();
    const db = cluster.connect('http://n2');
    await after(10, db.get('a'));
    let isDown = true;
    cluster.intercept = ({ node, route }) => {
      if (node !== 'n2') return isDown ? refused : undefined;
      return route === 'GET /status' ? undefined : refusal(503, 'removed');
    };
    for (let i = 0; i < 20; i++) {
      expect(await after(100, db.get('a'))).toMatchObject({ code: 'removed' });
    }
    expect(cluster.received.filter(({ node }) => node !== 'n2')).toHaveLength(2);
    isDown = false;
    expect(await after(10, db.get('a'))).toBe('a');
  });
});

describe('wrong settings', () => {
  it('fail a call at once, with the reason for each URL', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ node }) =>
      ({ n1: refused, n2: systemError('CERT_HAS_EXPIRED') })[node] ?? new Response('<html>');
    const error = await after(0, cluster.connect().set('a', '1'));
    expect(error).toMatchObject({ code: 'tls', outcome: 'not-applied' });
    expect(String(error)).toMatch(/n1 \(ECONNREFUSED.*n2 is not trusted.*n3 .* not from a node/);
  });

  it('are reported as a refused token even if the first node is down', async () => {
    const cluster = new FakeCluster();
    cluster.intercept = ({ node }) => (node === 'n1' ? refused : refusal(401, 'unauthorized'));
    expect(await after(0, cluster.connect().get('a'))).toMatchObject({ code: 'unauthorized' });
  });

  it.each([
    [' , ', /No URL/],
    ['n1:8000', /'n1:8000' is not the URL of a node/],
    ['http://ann:secret@n1', /^A URL cannot have a user or a password. Use a token.$/],
  ])('are named for the URL "%s"', (url, message) => {
    expect(() => connect(url)).toThrow(message);
  });

  it('do not include spaces, line breaks or a byte order mark around URLs and tokens', async () => {
    const cluster = new FakeCluster();
    await after(
      0,
      cluster.connect('\ufeffHTTP://n1/, http://n2,\r\n', { token: '\ufeffabc\r\n' }).get('a'),
    );
    expect(bases(cluster)).toEqual(['http://n1', 'http://n2']);
    expect(cluster.received[0]?.init.headers).toMatchObject({ authorization: 'Bearer abc' });
  });
});
