import { type ErrorCode, errorKinds, type ErrorScope } from '@quorate/contract';
import { isDeep } from '@quorate/test-kit/properties';
import { describe, expect, it } from 'vitest';
import type { Client } from './client.js';
import { QuorateError } from './error.js';
import { pass, untilAborted } from './test/coordination-helpers.js';
import { after, FakeCluster, refusal, systemError } from './test/fake-cluster.js';
import { reset, Stream } from './test/fake-stream.js';

interface Fault {
  readonly name: string;
  readonly code: string;
  readonly about: ErrorScope;
  readonly retryable: boolean;
  readonly answer: () => Response | Error;
}

/** The nodes send these as not retryable, although they are not about the call. */
const notRetryable = new Set<ErrorCode>([
  'forbidden',
  'not-bootstrapped',
  'removed',
  'internal',
  'quota-exceeded',
  'limit-reached',
]);

/** With these, a node answers a question of the client. Each has its own tests. */
const answers = new Set<ErrorCode>([
  'not-found',
  'method-not-allowed',
  'key-not-found',
  'not-modified',
  'lease-not-found',
  'lock-waiting',
  'request-ended',
]);

/** These fail a write at once, but end nothing else, because the next call gets a new session. */
const aboutSession = ['session-expired', 'session-sequence'];

function ofNode(code: string, status: number, about: ErrorScope, retryable: boolean): Fault {
  return { name: code, code, about, retryable, answer: () => refusal(status, code, { retryable }) };
}

function ofProxy(status: number): Fault {
  const answer = () => new Response('<html>', { status });
  return {
    name: `a proxy's ${status}`,
    code: 'not-a-node',
    about: 'node',
    retryable: true,
    answer,
  };
}

function ofNetwork(code: string, cause: string, retryable: boolean): Fault {
  return { name: cause, code, about: 'node', retryable, answer: () => systemError(cause) };
}

const faults: Fault[] = [
  ...(Object.keys(errorKinds) as ErrorCode[]).flatMap((code) => {
    const kind = errorKinds[code];
    if (!('status' in kind) || answers.has(code)) return [];
    return ofNode(code, kind.status, kind.about, kind.about !== 'call' && !notRetryable.has(code));
  }),
  ofNode('a-newer-refusal', 409, 'call', false),
  ofNode('a-newer-outage', 503, 'moment', true),
  ...[404, 500, 502].map(ofProxy),
  ofNetwork('unreachable', 'ECONNREFUSED', true),
  ofNetwork('tls', 'CERT_HAS_EXPIRED', false),
];

/** Shorter than a lease is trusted after its last renewal, and longer than the time between two renewals. */
const passingMs = 3000;
/** Longer than a lease and than the time limit of a call. */
const lastingMs = 18_000;

/** Starts `lock`, `campaign`, `lease`, `watch` and `mirror`. Then each request but the status fails for a time. */
async function meet({ answer }: Fault, faultMs: number) {
  const cluster = new FakeCluster();
  const streams: Stream[] = [];
  let isFailing = false;
  cluster.intercept = ({ route }) => {
    if (isFailing && route !== 'GET /status') return answer();
    if (route !== 'GET /watch') return undefined;
    const stream = new Stream(new URLSearchParams());
    stream.write(reset(streams.push(stream)));
    return stream.response;
  };
  const db: Client = cluster.connect();
  const seen = { watch: 0, mirror: 0, campaign: 0 };
  const follow = async (name: 'watch' | 'mirror') => {
    const loop = db[name](name);
    while (!(await loop.next()).done) seen[name]++;
  };
  let finishWork!: () => void;
  const work = new Promise<void>((resolve) => (finishWork = resolve));
  const lease = db.lease();
  const started = {
    lock: db.lock('lock', (lock) => Promise.race([work, untilAborted(lock)])),
    campaign: db.campaign('campaign', (lock) => (seen.campaign++, untilAborted(lock))),
    lease: lease.then(({ signal }) => untilAborted({ signal }).then(() => signal.throwIfAborted())),
    watch: follow('watch'),
    mirror: follow('mirror'),
  };
  await after(100, Promise.allSettled(Object.values(started)));
  expect(seen).toEqual({ watch: 1, mirror: 1, campaign: 1 });

  isFailing = true;
  for (const stream of streams) stream.end();
  const set = db.set('a', '1');
  await after(faultMs, set);
  isFailing = false;
  await pass(4000);
  finishWork();

  const endings: Record<string, string> = {};
  for (const [name, call] of Object.entries({ ...started, set })) {
    const ending = await after(0, call);
    endings[name] =
      ending instanceof QuorateError ? ending.code : ending === 'open' ? 'runs' : 'done';
  }
  const closed = db.close();
  await after(3000, closed);
  return { endings, seen };
}

/** The client treats most codes only by these two properties, so `test:all` tries one code for each pair. */
const ownCases = ['older-member', 'unauthorized', 'lock-held', 'outside-limits', ...aboutSession];
const kindOf = ({ name, about, retryable }: Fault) =>
  name in errorKinds && !ownCases.includes(name) ? `${about} ${retryable}` : name;
const oneOfEachKind = [...new Map(faults.map((fault) => [kindOf(fault), fault])).values()];

describe.each(isDeep ? faults : oneOfEachKind)('$name', (fault) => {
  const { code, about, retryable } = fault;
  const endsWatch = about === 'call' && !aboutSession.includes(code);
  const stream = endsWatch ? code : 'runs';
  const states = endsWatch ? 1 : 2;

  it(`for three seconds ${endsWatch ? 'ends watches' : 'ends no watch'}, and no lease, lock or campaign`, async () => {
    const isRepeated = about !== 'call' && retryable && code !== 'older-member';
    expect(await meet(fault, passingMs)).toEqual({
      endings: {
        lock: 'done',
        campaign: 'runs',
        lease: 'runs',
        watch: stream,
        mirror: stream,
        set: isRepeated ? 'done' : code,
      },
      seen: { watch: states, mirror: states, campaign: 1 },
    });
  });

  it(`for long ends a write, a lease and a lock, and ${endsWatch ? 'also' : 'no'} watch or campaign`, async () => {
    expect(await meet(fault, lastingMs)).toEqual({
      endings: {
        lock: 'lock-lost',
        campaign: stream,
        lease: 'lease-lost',
        watch: stream,
        mirror: stream,
        set: code,
      },
      seen: { watch: states, mirror: states, campaign: states },
    });
  });
});
