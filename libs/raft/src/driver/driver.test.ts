import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { noConfiguration } from '../core/configuration.js';
import type { Effects } from '../core/effects.js';
import type { Entry } from '../core/entry.js';
import type { Input } from '../core/input.js';
import { defaultLimits, defaultTiming } from '../core/options.js';
import type { RaftCore } from '../core/raft-core.js';
import { memoryLog } from '../storage/memory-log.js';
import { Proposal } from './calls/call.js';
import { schedulerOf, systemClock } from './clock.js';
import { Driver } from './driver.js';
import { Replica } from '../replica/sessions/replica.js';

/** A core that answers each input with what the test has planned for its type. */
class ScriptedCore {
  configuration = noConfiguration;
  leader: string | null = null;
  term = 1;
  storageFault = null;
  readonly leaving = [];
  deadline = Infinity;
  readonly inputs: Input[] = [];
  readonly plan: Partial<Record<Input['type'], (input: Input) => Partial<Effects>>> = {};

  step(_now: number, input: Input): Effects {
    this.inputs.push(input);
    const nothing = { write: null, messages: [], snapshots: [], committed: [] };
    return { ...nothing, answers: [], events: [], ...this.plan[input.type]?.(input) };
  }

  nextDeadline(): number {
    return this.deadline;
  }

  staleness(): number {
    return Infinity;
  }
}

const entry: Entry = { index: 1, term: 1, type: 'command', data: new Uint8Array([7]) };

function setup(random = 0) {
  const core = new ScriptedCore();
  const told: string[] = [];
  const writes: { resolve(): void; reject(error: Error): void }[] = [];
  const machine = { apply: (): string => 'applied' };
  const log = memoryLog();
  log.write = () => {
    told.push('write');
    return new Promise((resolve, reject) => writes.push({ resolve, reject }));
  };
  const driver = new Driver<string>({
    id: 'n1',
    core: core as unknown as RaftCore,
    tuning: { timing: defaultTiming, limits: defaultLimits },
    clock: schedulerOf(systemClock),
    random: () => random,
    log,
    snapshots: null,
    replica: new Replica({ stateMachine: machine, tell: () => undefined }),
    peers: {
      send: (to, message) => void told.push(`send ${message.type} to ${to}`),
      isConnected: () => true,
    },
    events: { push: ({ type }) => void told.push(`event ${type}`) },
    node: {
      awaited: () => null,
      conflict: () => null,
      configured: () => undefined,
      changed: () => undefined,
      failed: (error) => void told.push(`failed: ${error.message}`),
    },
  });
  driver.start(null);
  core.inputs.length = 0;
  const propose = () => {
    const settle = {
      resolve: ({ result }: { result: string }) => told.push(`resolved ${result}`),
      reject: (error: unknown) => told.push(String(error)),
    };
    const terms = { timeoutMs: 5000, deadline: Infinity, forward: true, signal: undefined };
    driver.calls.submit(new Proposal({ type: 'command', data: entry.data }, terms, settle));
    vi.advanceTimersByTime(0);
  };
  return { core, driver, told, writes, machine, propose };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('Driver', () => {
  it('acts on what is durable before it tells the core, and then on what the core says', async () => {
    const { core, driver, told, writes } = setup();
    const hardState = { term: 1, votedFor: 'n2' };
    const write = { id: 1, hardState, base: null, commit: 0, entries: [] };
    const message = {
      type: 'vote-response',
      term: 1,
      preVote: false,
      refusal: null,
      configurationIndex: 0,
    } as const;
    core.plan.message = () => ({ write, messages: [{ to: 'n2', message, after: 1 }] });
    core.plan.persisted = () => ({ events: [{ type: 'storage-fault', fault: null }] });
    driver.receive({ from: 'n2', incarnation: 'volume', message: message });
    expect(told).toEqual(['write']);
    writes[0]?.resolve();
    await vi.advanceTimersByTimeAsync(0);
    expect(told).toEqual(['write', 'send vote-response to n2', 'event storage-fault']);
  });

  it('gives the peers their entries before its own disk: their way is the longer one', () => {
    const { core, told, propose } = setup();
    const request = {
      type: 'append-request',
      term: 1,
      session: 1,
      prevIndex: 0,
      prevTerm: 0,
    } as const;
    const message = { ...request, entries: [entry], commit: 0 };
    const write = { id: 1, hardState: null, base: null, commit: 0, entries: [entry] };
    core.plan.propose = () => ({ write, messages: [{ to: 'n2', message, after: 0 }] });
    propose();
    expect(told).toEqual(['send append-request to n2', 'write']);
  });

  it('answers a proposal with the result of its own command', () => {
    const { core, told, propose } = setup();
    core.plan.propose = (input) => ({
      answers: [{ type: 'appended', id: 'id' in input ? input.id : 0, index: 1, term: 1 }],
      committed: [entry],
    });
    propose();
    expect(told).toEqual(['resolved applied']);
  });

  it('starts request ids at a random number, so that answers from before a restart match none', () => {
    const ids = [0.25, 0.75].map((random) => {
      const { core, propose } = setup(random);
      propose();
      return core.inputs.map((input) => ('id' in input ? input.id : null));
    });
    expect(ids[0]).not.toEqual(ids[1]);
  });

  it('wakes the core when its time has come, and reads what waits before that', () => {
    const { core, driver } = setup();
    core.deadline = systemClock.now() + 100;
    core.plan.tick = () => {
      core.deadline = Infinity;
      return {};
    };
    driver.peerDisconnected('n2');
    vi.advanceTimersByTime(99);
    expect(core.inputs.map(({ type }) => type)).toEqual(['peer-disconnected']);
    // A message that was read meanwhile moves the deadline away.
    setTimeout(() => (core.deadline += 50), 1);
    vi.advanceTimersByTime(49);
    expect(core.inputs).toHaveLength(1);
    vi.advanceTimersByTime(5);
    expect(core.inputs.map(({ type }) => type)).toEqual(['peer-disconnected', 'tick']);
  });

  it('stops when the state machine throws: calls are settled, the cause is named, nothing goes on', () => {
    const { core, driver, told, machine, propose } = setup();
    machine.apply = () => {
      throw new Error('division by zero');
    };
    core.plan.message = () => ({ committed: [entry] });
    propose();
    driver.receive({
      from: 'n2',
      incarnation: 'volume',
      message: { type: 'timeout-now', term: 1, lastIndex: 0 },
    });
    driver.receive({
      from: 'n2',
      incarnation: 'volume',
      message: { type: 'timeout-now', term: 1, lastIndex: 0 },
    });
    propose();
    const cause =
      'the state machine at entry 1 of term 1 threw: division by zero. (To reject a command without stopping, apply must throw a RefusedCommandError.) ' +
      'Every node that cannot apply this command stops, and stops again at each start. ' +
      'Start a version that can apply it, or skip the command on all nodes, with the option skipCommands or RAFT_SKIP_COMMANDS=1/1';
    expect(told).toEqual([
      expect.stringContaining('n1 is stopped: the request may have been applied'),
      `failed: n1 has stopped, because ${cause}`,
      expect.stringContaining('n1 is stopped: nothing was changed'),
    ]);
    expect(core.inputs.map(({ type }) => type)).toEqual(['propose', 'message']);
    expect(driver.appliedIndex).toBe(0);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('stops when the core throws, instead of ending the process', () => {
    const { core, driver, told } = setup();
    core.plan.message = () => {
      throw new Error('broken invariant');
    };
    driver.receive({
      from: 'n2',
      incarnation: 'volume',
      message: { type: 'timeout-now', term: 1, lastIndex: 0 },
    });
    expect(told).toEqual([
      'failed: n1 has stopped, because a step of the core threw: broken invariant',
    ]);
  });

  it('tells of a failed write, and takes it up again', async () => {
    const { core, driver, told, writes } = setup();
    const write = { id: 1, hardState: null, base: null, commit: 0, entries: [entry] };
    core.plan.message = () => ({ write });
    driver.receive({
      from: 'n2',
      incarnation: 'volume',
      message: { type: 'timeout-now', term: 1, lastIndex: 0 },
    });
    writes[0]?.reject(new Error('no space left'));
    await vi.advanceTimersByTimeAsync(0);
    expect(told).toEqual(['write', 'event write-failed']);
    vi.advanceTimersByTime(100);
    writes[1]?.resolve();
    await vi.advanceTimersByTimeAsync(0);
    const types = core.inputs.map(({ type }) => type);
    expect(types).toEqual(['message', 'persist-failed', 'persisted']);
  });
});
