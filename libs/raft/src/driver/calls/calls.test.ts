import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { encodeConfiguration, noConfiguration } from '../../core/configuration.js';
import type { Entry } from '../../core/entry.js';
import type { Input } from '../../core/input.js';
import type { Refusal } from '../../core/message.js';
import { defaultLimits, defaultTiming, type Limits } from '../../core/options.js';
import { RaftError } from '../../errors.js';
import { Replica } from '../../replica/sessions/replica.js';
import { schedulerOf, systemClock } from '../clock.js';
import { Meters } from '../observability/meters.js';
import { type CallTerms, Proposal, Read, type ReadNeeds, Single } from './call.js';
import { Calls } from './calls.js';
import { Failures } from './failures.js';

type Ask = Extract<Input, { id: number }>;

interface ProposeOptions {
  readonly signal?: AbortSignal;
  readonly timeoutMs?: number;
  readonly forward?: boolean;
  readonly bytes?: number;
  readonly repeatable?: boolean;
  readonly retryKey?: string;
  readonly placed?: (index: number, term: number) => void;
}

const noData = new Uint8Array(0);

/** The requests of one node. The test gives the answers of the core, and `ends` records how each call ended. */
function setup(limits: Partial<Limits> = {}) {
  const asked: Ask[] = [];
  const world = { leader: 'n1' as string | null, reachable: true, staleness: Infinity };
  const core = {
    configuration: { ...noConfiguration, index: 1 },
    storageFault: null,
    get leader() {
      return world.leader;
    },
  };
  const driver = {
    tuning: { timing: defaultTiming, limits: { ...defaultLimits, ...limits } },
    failures: new Failures('n2', core, { awaited: () => null, conflict: () => null }),
    replica: new Replica({ stateMachine: { apply: vi.fn() }, tell: vi.fn() }),
    meters: new Meters(),
    awaitsCluster: false,
    hasLeft: false,
    get leaderId() {
      return world.leader;
    },
    get isLeaderReachable() {
      return world.leader !== null && world.reachable;
    },
    get isLeaderCutOff() {
      return world.leader !== null && !world.reachable;
    },
    staleness: () => world.staleness,
    step: (input: Input) => void asked.push(input as Ask),
  };
  const calls = new Calls<string>(driver, schedulerOf(systemClock), 0);

  const ends: string[] = [];
  const messages: string[] = [];
  const settle = (name: string) => ({
    resolve: (value: unknown) => {
      const { index, result } = (value ?? {}) as { index?: number; result?: string };
      ends.push(
        index === undefined ? `${name}: ${String(value)}` : `${name}: ${index} ${result ?? ''}`,
      );
    },
    reject: (error: unknown) => {
      if (error instanceof RaftError) {
        const { code, outcome, retryable, message } = error;
        messages.push(message);
        ends.push(`${name}: ${code} ${outcome} ${retryable ? 'retry' : 'final'}`);
      } else ends.push(`${name}: ${String(error)}`);
    },
  });
  const terms = ({ timeoutMs = 5000, forward = true, signal }: ProposeOptions = {}): CallTerms => {
    return { timeoutMs, deadline: systemClock.now() + timeoutMs, forward, signal };
  };

  return {
    calls,
    asked,
    ends,
    messages,
    world,
    propose: (name: string, options: ProposeOptions = {}) => {
      const command = { type: 'command', data: new Uint8Array(options.bytes ?? 1) } as const;
      const { repeatable = false, retryKey, placed } = options;
      calls.submit(
        new Proposal(command, terms(options), settle(name), { repeatable, retryKey, placed }),
      );
    },
    read: (
      name: string,
      query = (): unknown => `value of ${name}`,
      needs: Partial<ReadNeeds> = {},
      options: ProposeOptions = {},
    ) => {
      const all: ReadNeeds = {
        consistency: 'linearizable',
        maxStaleMs: 1000,
        minIndex: 0,
        ...needs,
      };
      calls.submit(new Read(query, all, terms(options), settle(name)));
    },
    remove: (name: string) => {
      const change = { changes: [{ type: 'remove', id: 'n3' }], expectedIndex: null } as const;
      const order = { type: 'change-membership', change, forward: true } as const;
      calls.submit(new Single(order, terms(), settle(name)));
    },
    transfer: (name: string) => {
      calls.submit(new Single({ type: 'transfer-leadership', to: 'n3' }, terms(), settle(name)));
    },
    flush: () => vi.advanceTimersByTime(0),
    refuse: (ask: Ask | undefined, refusal: Refusal) => {
      calls.answer({ type: 'refused', id: ask?.id ?? -1, refusal });
    },
    appended: (ask: Ask | undefined, index: number, term: number) => {
      calls.answer({ type: 'appended', id: ask?.id ?? -1, index, term });
    },
    apply: (index: number, term: number, type: Entry['type'] = 'command') => {
      const data = type === 'configuration' ? encodeConfiguration(noConfiguration) : noData;
      const entry = { index, term, type, data };
      calls.applied(entry, { index, term, result: `result ${index}` });
      calls.advanced(index);
    },
  };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('sending calls to the core', () => {
  it('groups proposals that arrive together, and sends one request for all reads', () => {
    const { propose, read, flush, asked } = setup();
    propose('a');
    read('r');
    propose('b');
    read('s');
    expect(asked).toEqual([]);
    flush();
    expect(asked).toMatchObject([
      {
        type: 'propose',
        forward: true,
        commands: [{ data: { length: 1 } }, { data: { length: 1 } }],
      },
      { type: 'read', forward: true },
    ]);
  });

  it('sends separate requests for calls that may be forwarded and those that may not', () => {
    const { propose, flush, asked } = setup();
    propose('a');
    propose('b', { forward: false });
    flush();
    expect(asked.map((ask) => 'forward' in ask && ask.forward)).toEqual([true, false]);
  });

  it('splits a large batch into requests that fit into one message', () => {
    const { propose, flush, asked } = setup({ maxAppendBytes: 100 });
    for (const bytes of [40, 40, 500, 40]) propose('a', { bytes });
    flush();
    const sizes = asked.map(
      (ask) => 'commands' in ask && ask.commands.map(({ data }) => data.length),
    );
    expect(sizes).toEqual([[40, 40], [500], [40]]);
  });

  it('refuses calls over the limits of number and bytes until others have ended', () => {
    const few = setup({ maxWaiting: 1 });
    few.propose('a');
    few.propose('b');
    expect(few.ends).toEqual(['b: overloaded not-applied retry']);

    const small = setup({ maxUncommittedBytes: 10 });
    const first = new AbortController();
    small.propose('a', { bytes: 8, signal: first.signal });
    small.propose('b', { bytes: 8 });
    first.abort('enough');
    small.propose('c', { bytes: 8 });
    expect(small.ends).toEqual(['b: overloaded not-applied retry', 'a: aborted not-applied final']);
  });

  it('ignores the abort of a call that was refused because of a limit', () => {
    const { propose, ends } = setup({ maxUncommittedBytes: 10 });
    propose('a', { bytes: 8 });
    propose('b', { bytes: 8, signal: AbortSignal.abort('enough') });
    propose('c', { bytes: 8 });
    expect(ends).toEqual(['b: overloaded not-applied retry', 'c: overloaded not-applied retry']);
  });
});

describe('a proposal that the leader has appended', () => {
  it('resolves with its result when an entry of its term is applied at its index', () => {
    const { propose, flush, asked, appended, apply, ends } = setup();
    propose('a');
    propose('b');
    flush();
    appended(asked[0], 7, 2);
    apply(7, 2);
    expect(ends).toEqual(['a: 7 result 7']);
    apply(8, 2);
    expect(ends).toEqual(['a: 7 result 7', 'b: 8 result 8']);
  });

  it('fails with not-applied when an entry of another term is applied at its index', () => {
    const { propose, flush, asked, appended, apply, ends } = setup();
    propose('a');
    flush();
    appended(asked[0], 7, 2);
    apply(7, 3, 'noop');
    expect(ends).toEqual(['a: leadership-lost not-applied retry']);
  });

  it('is not confused with another proposal that a second leader appended at the same index', () => {
    const { propose, flush, asked, appended, apply, ends } = setup();
    propose('a');
    flush();
    appended(asked[0], 7, 2);
    propose('b');
    flush();
    appended(asked[1], 7, 3);
    apply(7, 3);
    expect(ends.sort()).toEqual(['a: leadership-lost not-applied retry', 'b: 7 result 7']);
  });

  it('gets its result even if its index is reported after it was applied', () => {
    const { propose, flush, asked, appended, apply, ends } = setup();
    propose('a');
    propose('b');
    flush();
    apply(7, 2);
    apply(8, 3);
    appended(asked[0], 7, 2);
    expect(ends).toEqual(['a: 7 result 7', 'b: leadership-lost not-applied retry']);
  });

  it('fails with unknown when its index is reported after its result was discarded', () => {
    const { propose, flush, asked, appended, apply, ends } = setup({ maxWaiting: 4 });
    propose('a');
    flush();
    for (let index = 1; index <= 10; index++) apply(index, 2);
    appended(asked[0], 3, 2);
    expect(ends).toEqual(['a: deadline unknown retry']);
  });

  it('fails with unknown when it reaches its deadline or is aborted', () => {
    const { propose, flush, asked, appended, ends, apply } = setup();
    propose('late', { timeoutMs: 200 });
    const control = new AbortController();
    propose('aborted', { signal: control.signal });
    flush();
    appended(asked[0], 7, 2);
    control.abort('no patience');
    vi.advanceTimersByTime(250);
    apply(7, 2);
    apply(8, 2);
    expect(ends).toEqual(['aborted: aborted unknown final', 'late: deadline unknown retry']);
  });
});

describe('a repeatable proposal', () => {
  const repeatable = true;

  it('is sent again when the connection closes, and returns the result of the attempt that was applied', () => {
    const { propose, flush, asked, calls, appended, ends } = setup();
    propose('once', { repeatable });
    flush();
    calls.connectionLost('n1');
    calls.leaderFound('n1');
    flush();
    expect(asked).toHaveLength(2);
    expect(asked[1]).toMatchObject({ commands: [{ data: { length: 1 } }] });
    appended(asked[1], 9, 3);
    const entry = { index: 9, term: 3, type: 'session', data: noData } as const;
    calls.applied(entry, { index: 7, term: 2, result: 'of the first try' });
    expect(ends).toEqual(['once: 7 of the first try']);
  });

  it('is sent to a new leader if the old one has not answered', () => {
    const { propose, flush, asked, calls, ends } = setup();
    propose('once', { repeatable });
    propose('plain');
    flush();
    calls.leaderFound('n1');
    calls.leaderFound('n3');
    flush();
    expect(asked.map((ask) => 'commands' in ask && ask.commands.length)).toEqual([1, 1, 1]);
    expect(ends).toEqual([]);
  });

  it('is sent again when its entry was overwritten or its result was discarded', () => {
    const { propose, flush, asked, calls, appended, apply, ends } = setup({ maxWaiting: 4 });
    propose('replaced', { repeatable });
    flush();
    appended(asked[0], 1, 2);
    apply(1, 3);
    calls.leaderFound('n1');
    flush();
    for (let index = 2; index <= 10; index++) apply(index, 3);
    appended(asked[1], 3, 3);
    calls.leaderFound('n1');
    flush();
    appended(asked[2], 11, 3);
    apply(11, 3);
    expect(ends).toEqual(['replaced: 11 result 11']);
  });

  it('calls placed with its index and term each time a leader has appended it', () => {
    const { propose, flush, asked, calls, appended, apply } = setup();
    const placed = vi.fn();
    propose('first', { repeatable });
    propose('second', { repeatable, placed });
    flush();
    appended(asked[0], 1, 2);
    apply(1, 2);
    apply(2, 3);
    calls.leaderFound('n1');
    flush();
    appended(asked[1], 3, 3);
    expect(placed.mock.calls).toEqual([
      [2, 2],
      [3, 3],
    ]);
  });

  it('fails with not-applied when all attempts certainly failed', () => {
    const { propose, flush, asked, appended, apply, ends, world } = setup();
    propose('once', { repeatable, timeoutMs: 200 });
    flush();
    appended(asked[0], 7, 2);
    world.reachable = false;
    apply(7, 3);
    vi.advanceTimersByTime(250);
    expect(ends).toEqual(['once: no-leader not-applied retry']);
  });

  it('fails with unknown when an earlier attempt may have been applied, even if the last one is refused', () => {
    const { propose, flush, asked, refuse, calls, ends, world } = setup();
    propose('refused', { repeatable });
    flush();
    calls.connectionLost('n1');
    calls.leaderFound('n1');
    flush();
    refuse(asked[1], 'overloaded');
    propose('waits', { repeatable, timeoutMs: 200 });
    flush();
    world.reachable = false;
    calls.connectionLost('n1');
    calls.leaderFound('n1');
    vi.advanceTimersByTime(250);
    expect(ends).toEqual(['refused: overloaded unknown retry', 'waits: no-leader unknown retry']);
  });

  it.each([
    ['session-expired', 'session-expired', 'final'],
    ['session-sequence', 'session-sequence', 'final'],
    ['key-reused', 'key-reused', 'final'],
    ['overloaded', 'overloaded', 'retry'],
    ['malformed', 'invalid-argument', 'final'],
  ] as const)(
    'refused by the sessions as %s fails with not-applied at the first attempt, with unknown at later ones',
    (refusal, code, end) => {
      const { propose, flush, asked, calls, appended, ends } = setup();
      const refuseAt = (ask: Ask | undefined, index: number) => {
        appended(ask, index, 2);
        calls.applied({ index, term: 2, type: 'session', data: noData }, refusal);
      };
      propose('first', { repeatable });
      flush();
      refuseAt(asked[0], 7);
      propose('second', { repeatable });
      flush();
      calls.connectionLost('n1');
      calls.leaderFound('n1');
      flush();
      refuseAt(asked[2], 8);
      expect(ends).toEqual([`first: ${code} not-applied ${end}`, `second: ${code} unknown ${end}`]);
    },
  );

  it('is sent separately from other proposals, in the order in which they were made', () => {
    const { propose, flush, asked } = setup();
    propose('a');
    for (const name of ['b', 'c']) propose(name, { repeatable });
    propose('d');
    flush();
    const sizes = asked.map((ask) => 'commands' in ask && ask.commands.length);
    expect(sizes).toEqual([1, 2, 1]);
  });
});

describe('a refused call', () => {
  it('fails at once if the reason is not temporary', () => {
    const { propose, flush, asked, refuse, ends } = setup();
    propose('a');
    flush();
    refuse(asked[0], 'not-bootstrapped');
    expect(ends).toEqual(['a: not-bootstrapped not-applied final']);
  });

  it('waits for a leader, and is sent again when there is one', () => {
    const { propose, flush, asked, refuse, calls, world, ends } = setup();
    world.leader = null;
    propose('a');
    flush();
    refuse(asked[0], 'no-leader');
    vi.advanceTimersByTime(1000);
    expect(asked).toHaveLength(1);
    world.leader = 'n3';
    calls.leaderFound('n3');
    flush();
    expect(asked).toHaveLength(2);
    expect(ends).toEqual([]);
  });

  it('fails with no-leader and not-applied if there is no leader before the deadline', () => {
    const { propose, flush, asked, refuse, world, ends } = setup();
    world.leader = null;
    propose('a', { timeoutMs: 1000 });
    flush();
    refuse(asked[0], 'no-leader');
    vi.advanceTimersByTime(1050);
    expect(ends).toEqual(['a: no-leader not-applied retry']);
  });

  it('fails with not-applied if it is aborted while it waits', () => {
    const { propose, flush, asked, refuse, ends } = setup();
    const control = new AbortController();
    propose('a', { signal: control.signal });
    flush();
    refuse(asked[0], 'transfer-in-progress');
    control.abort('no patience');
    expect(ends).toEqual(['a: aborted not-applied final']);
  });

  it('does not wait for a leader if it may not be forwarded', () => {
    const { propose, flush, asked, refuse, ends } = setup();
    propose('a', { forward: false });
    flush();
    refuse(asked[0], 'not-leader');
    expect(ends).toEqual(['a: not-leader not-applied retry']);
  });

  it('waits until an earlier membership change is committed', () => {
    const { remove, flush, asked, refuse, appended, apply, ends } = setup();
    remove('change');
    flush();
    refuse(asked[0], 'change-in-progress');
    vi.advanceTimersByTime(60);
    expect(asked).toHaveLength(2);
    appended(asked[1], 9, 4);
    apply(9, 4, 'configuration');
    expect(ends).toHaveLength(1);
    expect(ends[0]).toMatch(/^change: 9/);
  });

  it('resolves with the present configuration if the membership change changes nothing', () => {
    const { remove, flush, asked, appended, apply, ends } = setup();
    apply(4, 1, 'configuration');
    apply(5, 1);
    remove('nothing to do');
    flush();
    appended(asked[0], 4, 1);
    expect(ends[0]).toMatch(/^nothing to do: 4/);
  });
});

describe('a forwarded call', () => {
  it('is not sent without a connection to the leader, so that its outcome is known', () => {
    const { propose, flush, asked, world, calls, ends } = setup();
    world.reachable = false;
    propose('a', { timeoutMs: 300 });
    propose('b');
    flush();
    vi.advanceTimersByTime(400);
    expect(asked).toEqual([]);
    expect(ends).toEqual(['a: no-leader not-applied retry']);
    world.reachable = true;
    calls.leaderFound('n1');
    flush();
    expect(asked).toHaveLength(1);
  });

  it('is sent to the core when there is no leader any more, so that a removed node does not wait', () => {
    const { propose, flush, asked, world, calls } = setup();
    world.reachable = false;
    propose('a');
    flush();
    expect(asked).toEqual([]);
    world.leader = null;
    calls.retry();
    expect(asked).toHaveLength(1);
  });

  it('fails with unknown if there is no answer before the deadline', () => {
    const { propose, flush, ends } = setup();
    propose('a', { timeoutMs: 200 });
    flush();
    vi.advanceTimersByTime(250);
    expect(ends).toEqual(['a: deadline unknown retry']);
  });

  it('fails with unknown when the connection closes, but a read is sent again', () => {
    const { propose, read, flush, asked, calls, ends } = setup();
    propose('write');
    read('read');
    flush();
    calls.connectionLost('n3');
    expect(ends).toEqual([]);
    calls.connectionLost('n1');
    flush();
    expect(ends).toEqual(['write: leadership-lost unknown retry']);
    expect(asked.map(({ type }) => type)).toEqual(['propose', 'read', 'read']);
  });

  it('is sent to a new leader if it is a read that the old one has not answered', () => {
    const { read, flush, asked, calls, world, ends } = setup();
    read('r');
    flush();
    world.leader = 'n3';
    calls.leaderFound('n3');
    flush();
    calls.answer({ type: 'readable', id: asked[0]?.id ?? -1, index: 0 });
    expect(ends).toEqual([]);
    calls.answer({ type: 'readable', id: asked[1]?.id ?? -1, index: 0 });
    expect(ends).toEqual(['r: value of r']);
  });
});

describe('a read', () => {
  it('waits until the state machine has applied the entry at its index', () => {
    const { read, flush, asked, calls, apply, ends } = setup();
    read('r');
    flush();
    calls.answer({ type: 'readable', id: asked[0]?.id ?? -1, index: 2 });
    apply(1, 1);
    expect(ends).toEqual([]);
    apply(2, 1);
    expect(ends).toEqual(['r: value of r']);
  });

  it('shares a request with other reads of the same consistency', () => {
    const { read, flush, asked } = setup();
    for (const consistency of ['linearizable', 'lease', 'lease', 'linearizable'] as const) {
      read('r', undefined, { consistency });
    }
    flush();
    expect(asked).toMatchObject([
      { type: 'read', lease: false },
      { type: 'read', lease: true },
    ]);
  });

  it('waits for the minimum index that its caller requests', () => {
    const { read, flush, asked, calls, apply, ends } = setup();
    read('late', undefined, { minIndex: 3 });
    read('early', undefined, { minIndex: 1 });
    flush();
    calls.answer({ type: 'readable', id: asked[0]?.id ?? -1, index: 2 });
    apply(2, 1);
    expect(ends).toEqual(['early: value of early']);
    apply(3, 1);
    expect(ends).toEqual(['early: value of early', 'late: value of late']);
  });

  it('with local consistency sends no request, and waits only for its minimum index', () => {
    const { read, flush, asked, apply, ends } = setup();
    read('r', undefined, { consistency: 'local', minIndex: 2 });
    read('now', undefined, { consistency: 'local' });
    flush();
    apply(1, 1);
    expect(ends).toEqual(['now: value of now']);
    apply(2, 1);
    expect(ends).toEqual(['now: value of now', 'r: value of r']);
    expect(asked).toEqual([]);
  });

  it('names the applied and the requested index if that is not reached before the deadline', () => {
    const { read, apply, ends, messages } = setup();
    read('r', undefined, { consistency: 'local', minIndex: 7 }, { timeoutMs: 200 });
    apply(2, 1);
    vi.advanceTimersByTime(250);
    expect(ends).toEqual(['r: deadline not-applied retry']);
    expect(messages[0]).toContain('up to index 2, but did not reach index 7');
  });

  it('with bounded consistency is answered as soon as the state is recent enough', () => {
    const { read, flush, calls, world, asked, ends } = setup();
    read('r', undefined, { consistency: 'bounded', maxStaleMs: 300 });
    world.staleness = 301;
    calls.stepped();
    expect(ends).toEqual([]);
    world.staleness = 300;
    calls.stepped();
    expect(ends).toEqual(['r: value of r']);
    read('at once', undefined, { consistency: 'bounded', maxStaleMs: 300 });
    expect(ends).toHaveLength(2);
    flush();
    expect(asked).toEqual([]);
  });

  it('with bounded consistency is checked again when more entries are applied', () => {
    const { read, world, apply, ends } = setup();
    read('r', undefined, { consistency: 'bounded' });
    world.staleness = 5;
    apply(1, 1);
    expect(ends).toEqual(['r: value of r']);
  });

  it('with bounded consistency fails with stale if the state stays too old until the deadline', () => {
    const { read, world, ends } = setup();
    read('never heard', undefined, { consistency: 'bounded' }, { timeoutMs: 200 });
    vi.advanceTimersByTime(250);
    world.staleness = 4000;
    read('cut off', undefined, { consistency: 'bounded' }, { timeoutMs: 200 });
    vi.advanceTimersByTime(250);
    expect(ends).toEqual([
      'never heard: stale not-applied retry',
      'cut off: stale not-applied retry',
    ]);
  });

  it('rejects with the error of its query, without affecting other reads', () => {
    const { read, flush, asked, calls, ends } = setup();
    read('bad', () => {
      throw new Error('no such key');
    });
    read('good');
    flush();
    calls.answer({ type: 'readable', id: asked[0]?.id ?? -1, index: 0 });
    expect(ends).toEqual(['bad: Error: no such key', 'good: value of good']);
  });
});

describe('stopping the requests of a node', () => {
  it('rejects every open call with its outcome, and refuses later ones', () => {
    const { propose, read, flush, asked, appended, calls, ends } = setup();
    propose('appended');
    flush();
    appended(asked[0], 1, 1);
    propose('queued');
    read('read');
    calls.stop(undefined);
    propose('late');
    expect(ends).toEqual([
      'appended: stopped unknown final',
      'queued: stopped not-applied final',
      'read: stopped not-applied final',
      'late: stopped not-applied final',
    ]);
    expect(vi.getTimerCount()).toBe(1);
    flush();
    expect(asked).toHaveLength(1);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('leaves no timer when all calls have ended', () => {
    const { propose, flush, asked, refuse } = setup();
    propose('a');
    flush();
    refuse(asked[0], 'overloaded');
    vi.advanceTimersByTime(50);
    expect(vi.getTimerCount()).toBe(0);
  });
});

it.each([
  ['transfer-timed-out', 'transfer-failed unknown retry'],
  ['leadership-lost', 'leadership-lost unknown retry'],
  ['transfer-target-unfit', 'transfer-failed not-applied final'],
] as const)('a leadership transfer that ends with %s reports: %s', (refusal, end) => {
  const { transfer, flush, refuse, asked, ends } = setup();
  transfer('t');
  flush();
  refuse(asked[0], refusal);
  expect(ends).toEqual([`t: ${end}`]);
});

describe('the retry of a forwarded write whose first attempt has timed out without a response', () => {
  function withRetry(bytes: number) {
    const node = setup();
    const options = { bytes, repeatable: true, retryKey: 'same' };
    node.propose('first', options);
    vi.advanceTimersByTime(5100);
    node.propose('retry', { ...options, timeoutMs: 60_000 });
    node.flush();
    return node;
  }

  it('waits for that response and its entry, if the write is large', () => {
    const { asked, appended, apply, ends } = withRetry(100_000);
    vi.advanceTimersByTime(4000);
    appended(asked[0], 7, 1);
    apply(7, 1);
    expect(ends).toEqual(['first: deadline unknown retry', 'retry: 7 result 7']);
    expect(asked).toHaveLength(1);
  });

  it('is sent when even a slow link would have delivered the first attempt', () => {
    const { asked } = withRetry(100_000);
    vi.advanceTimersByTime(4800);
    expect(asked).toHaveLength(1);
    vi.advanceTimersByTime(200);
    expect(asked).toHaveLength(2);
  });

  it('is sent when the connection of the first attempt has closed', () => {
    const { calls, asked } = withRetry(100_000);
    calls.connectionLost('n1');
    vi.advanceTimersByTime(100);
    expect(asked).toHaveLength(2);
  });

  it('is sent immediately, if the write is small', () => {
    expect(withRetry(100).asked).toHaveLength(2);
  });
});

it('a new member that cannot forward yet says that it waits for data from its leader', () => {
  const core = { configuration: noConfiguration, storageFault: null, leader: 'n1' };
  const failures = new Failures('n2', core, { awaited: () => null, conflict: () => null });
  expect(failures.refused('no-leader').message).toContain('has not yet received the log');
});

describe('a write whose entry lies beyond the log of a later term', () => {
  it('is sent again when a snapshot of that term is restored', () => {
    const { calls, propose, flush, appended, asked } = setup();
    propose('lost', { repeatable: true });
    flush();
    appended(asked[0], 400, 1);
    calls.restored(5, 1);
    flush();
    expect(asked).toHaveLength(1);
    calls.restored(6, 2);
    flush();
    expect(asked).toHaveLength(2);
  });

  it('is forgotten, and keeps no later command in memory', () => {
    const { calls, propose, flush, appended, apply, asked } = setup();
    for (const [retryKey, index, term] of [
      ['lost', 400, 1],
      ['applied', 5, 2],
      ['open', 6, 2],
    ] as const) {
      propose(retryKey, { retryKey });
      flush();
      appended(asked.at(-1), index, term);
    }
    apply(5, 2);
    const memory = calls as unknown as { appended: { byRetryKey: Map<string, unknown> } };
    expect([...memory.appended.byRetryKey.keys()]).toEqual(['open']);
  });
});
