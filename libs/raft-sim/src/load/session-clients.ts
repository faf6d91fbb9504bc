import type { CallOptions, ProposeOptions, RaftNode } from '@quorate/raft';
import type { BegunWrite, History } from '../oracles/history.js';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { Observation } from '../world/ledger.js';
import { Attempts, pauseMs } from './attempt.js';
import type { Caller } from './caller.js';
import { drawWrite } from './clients.js';

const keyedChance = 0.15;
const maxBurst = 3;
const maxCommandBytes = 64;
const maxTries = 8;

export interface SessionClientsOptions {
  readonly count: number;
  readonly keys: number;
  /** The session of a client that pauses for longer expires. */
  readonly ttlMs: number;
  readonly thinkMs: Span;
}

interface OpenSession {
  readonly id: number;
  next: number;
  readonly unanswered: Set<number>;
}

/** Clients whose writes must be applied exactly once. They use a session or an idempotency key. */
export class SessionClients {
  private readonly clients: SessionClient[];

  constructor(
    cluster: Cluster,
    caller: Caller,
    history: History,
    random: Random,
    options: SessionClientsOptions,
  ) {
    this.clients = Array.from(
      { length: options.count },
      () => new SessionClient(cluster, caller, history, random.fork(), options),
    );
  }

  start(): void {
    for (const client of this.clients) client.think();
  }

  stop(): void {
    for (const client of this.clients) client.stop();
  }
}

/**
 * If the outcome of a write is unknown, the client sends exactly the same command again, to any node, until
 * it knows the outcome or reaches the limit of attempts.
 */
class SessionClient {
  private readonly attempts: Attempts;
  private session: OpenSession | null = null;
  private stopped = false;

  constructor(
    private readonly cluster: Cluster,
    caller: Caller,
    private readonly history: History,
    private readonly random: Random,
    private readonly options: SessionClientsOptions,
  ) {
    this.attempts = new Attempts(cluster, caller, random);
  }

  think(): void {
    this.attempts.after(this.options.thinkMs, () => {
      if (!this.stopped) this.act();
    });
  }

  stop(): void {
    this.stopped = true;
  }

  private act(): void {
    const { session, random } = this;
    if (session === null) {
      this.register();
      return;
    }
    let missing = random.integer([1, maxBurst]);
    const ended = () => {
      if (--missing === 0) this.think();
    };
    for (let writes = missing; writes > 0; writes--) this.write(session, ended);
  }

  private register(): void {
    this.attempts.openSession(this.options.ttlMs, (id) => {
      if (id !== null) this.session = { id, next: 1, unanswered: new Set() };
      this.think();
    });
  }

  private write(session: OpenSession, ended: () => void): void {
    const { history, random, options } = this;
    const { journal } = this.cluster.world;
    const write = history.beginWrite(
      drawWrite(random, { keys: options.keys, maxBytes: maxCommandBytes }),
    );
    const { once, forget } = this.numbered(session, write);
    const propose = (raft: RaftNode<Observation>, call: CallOptions) =>
      raft.propose(write.data, { ...call, ...once });
    let tries = 0;
    let inDoubt = false;
    const end = () => {
      forget();
      ended();
    };
    const fail = () => {
      history.writeFailed(write, inDoubt ? 'unknown' : 'not-applied');
      end();
    };
    const attempt = () => {
      if (++tries > maxTries || this.stopped) {
        fail();
        return;
      }
      if (tries > 1) journal.counts.writesRepeated++;
      this.attempts.send(`write ${write.id}, try ${tries}`, propose, (answer) => {
        if ('index' in answer) {
          history.acknowledged(write, answer.index, answer.result);
          end();
          return;
        }
        inDoubt ||= answer.outcome === 'unknown';
        if (answer.code === 'session-sequence' || answer.code === 'key-reused') {
          const detail = `write ${write.id} is refused: ${answer.code}`;
          journal.violate(rules.firstResult, detail);
        } else if (answer.code === 'session-expired') {
          if (this.session === session) this.session = null;
          fail();
        } else this.attempts.after(pauseMs, attempt);
      });
    };
    attempt();
  }

  /** The options with which a write is applied once. */
  private numbered(
    session: OpenSession,
    { id: write }: BegunWrite,
  ): { once: ProposeOptions; forget: () => void } {
    if (this.random.chance(keyedChance)) {
      return { once: { key: `write ${write}` }, forget: () => undefined };
    }
    const { id, unanswered } = session;
    const sequence = session.next++;
    unanswered.add(sequence);
    const acknowledgedBelow = Math.min(...unanswered);
    return {
      once: { session: { id, sequence, acknowledgedBelow } },
      forget: () => unanswered.delete(sequence),
    };
  }
}
