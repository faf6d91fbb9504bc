import { BatchRequest, type ErrorBody } from '@quorate/contract';
import { seededRandom } from '@quorate/test-kit/properties';
import { onTestFinished, vi } from 'vitest';
import { connect } from '../connect.js';
import type { ConnectOptions } from '../options.js';
import { onAbort } from '../time/on-abort.js';
import { FakeLocks } from './fake-locks.js';

export interface Received {
  /** The URL without the route. */
  readonly base: string;
  /** The host name. */
  readonly node: string;
  /** For example `POST /batch`. */
  readonly route: string;
  readonly query: string;
  readonly operations: BatchRequest['operations'];
  readonly init: RequestInit;
}

/** An error is the cause of a failed `fetch`. undefined stands for the usual answer. */
type FakeReply = Response | Promise<Response> | Error | 'silence' | undefined;

export const systemError = (code: string) => Object.assign(new Error(code), { code });

export function errorBody(code: string, more: Partial<ErrorBody> = {}): ErrorBody {
  return { code, message: code, outcome: 'not-applied', retryable: false, leader: null, ...more };
}

export function refusal(status: number, code: string, more?: Partial<ErrorBody>): Response {
  return Response.json(errorBody(code, more), { status });
}

/** Three nodes behind a `fetch`, in fake time. They store no keys: each write succeeds, and each value is its key. */
export class FakeCluster {
  readonly received: Received[] = [];
  readonly locks: FakeLocks = new FakeLocks(this);
  leader = 'n2';
  term = 1;
  members = ['n1', 'n2', 'n3'];
  configurationIndex = 1;
  published = (id: string) => `http://${id}`;
  intercept: (request: Received) => FakeReply = () => undefined;
  #sessions = 0;

  constructor() {
    vi.useFakeTimers();
    // The client's pauses have a random part. With a seed, each run of a test is the same.
    const random = vi.spyOn(Math, 'random').mockImplementation(seededRandom());
    onTestFinished(() => {
      random.mockRestore();
      vi.useRealTimers();
    });
  }

  connect(urls = 'http://n1,http://n2,http://n3', options: ConnectOptions = {}) {
    return connect(urls, { ...options, fetch: this.fetch });
  }

  to(route: string): Received[] {
    return this.received.filter((request) => request.route === route);
  }

  /** Answers the next requests to a route in this order, and later ones as usual. */
  answer(route: string, ...answers: FakeReply[]): void {
    this.intercept = (request) => (request.route === route ? answers.shift() : undefined);
  }

  status(id: string, more = {}): Response {
    const member = (one: string) => ({
      id: one,
      address: one,
      role: 'voter',
      url: this.published(one),
    });
    return Response.json({
      id,
      clusterId: 'ours',
      firstClusterId: 'ours',
      commitIndex: 1,
      role: id === this.leader ? 'leader' : 'follower',
      term: this.term,
      leader: member(this.leader),
      members: this.members.map(member),
      configurationIndex: this.configurationIndex,
      storageFault: null,
      ...more,
    });
  }

  readonly fetch = (url: string, init: RequestInit): Promise<Response> => {
    if (init.signal?.aborted === true) return Promise.reject(new Error('aborted'));
    const [, base = '', path = '', query = ''] =
      /^(.*?)(\/(?:leases|locks)\/[^?]+|\/[a-z-]+(?:\/\d+)?)(\?.*)?$/.exec(url)!;
    const operations =
      path === '/batch' ? BatchRequest.parse(JSON.parse(init.body as string)).operations : [];
    const request = {
      base,
      node: new URL(url).hostname,
      route: `${init.method!} ${path}`,
      query,
      operations,
      init,
    };
    this.received.push(request);
    const answer = this.intercept(request) ?? this.#usualAnswer(request);
    return new Promise((resolve, reject) => {
      if (answer instanceof Response || answer instanceof Promise) resolve(answer);
      else if (answer instanceof Error) reject(new TypeError('fetch failed', { cause: answer }));
      else onAbort(init.signal!, () => reject(new Error('aborted')));
    });
  };

  #usualAnswer(request: Received): Response {
    const { node, route, query, operations } = request;
    const written = { index: 1, term: this.term, existed: true };
    if (route === 'GET /status' || route === 'GET /hello') return this.status(node);
    if (route === 'POST /sessions') {
      const ttlMs = Number(new URLSearchParams(query).get('ttlMs') ?? 30_000);
      return Response.json({ id: ++this.#sessions, ttlMs });
    }
    if (/ \/(leases|locks)/.test(route)) {
      const outcome = this.locks.answer(request);
      return Array.isArray(outcome)
        ? refusal(...(outcome as [number, string]))
        : Response.json(outcome);
    }
    if (route === 'DELETE /kv' && !query.includes('key=')) {
      return Response.json({ ...written, removed: 0, more: false });
    }
    if (route === 'GET /kv' && !query.includes('key=')) {
      return Response.json({ index: 1, keys: 0, items: [], next: null });
    }
    if (route === 'GET /kv') {
      const headers = {
        'quorate-index': '1',
        'quorate-created-index': '1',
        'quorate-version': '1',
      };
      return new Response(new URLSearchParams(query).get('key'), { headers });
    }
    if (route !== 'POST /batch') return Response.json(written);
    const found = { encoding: 'utf8', index: 1, createdIndex: 1, version: 1 };
    const results = operations.map((one) => {
      if (one.type === 'get') return { ...found, value: one.key };
      const parts = one.type === 'txn' ? (one.then ?? []) : [];
      const reads = parts.every(({ type }) => type === 'get') ? parts : [];
      const read = reads.map(({ type, key }) => ({ type, found: { ...found, value: key } }));
      return { ...written, succeeded: true, results: read };
    });
    return Response.json({ results });
  }
}

/** Lets this much time pass. Returns the result or the error of the call, or `open`. */
export async function after(ms: number, call: Promise<unknown>): Promise<unknown> {
  let ending: unknown = 'open';
  const end = (value: unknown) => (ending = value);
  call.then(end, end);
  await vi.advanceTimersByTimeAsync(ms);
  return ending;
}
