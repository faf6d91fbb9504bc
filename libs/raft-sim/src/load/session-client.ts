import type { CallOptions, ProposeOptions, RaftNode } from '@quorate/raft';
import type { BegunWrite } from '../oracles/history.js';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { Observation } from '../world/ledger.js';
import type { Caller } from './caller.js';
import { afterAll, Client, drawWrite, pauseMs } from './client.js';

const keyedChance = 0.15;
const maxBurst = 3;
const maxCommandBytes = 64;
const maxTries = 8;

export interface SessionClientOptions {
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

/**
 * A client whose writes must be applied exactly once. It uses a session or an idempotency key. If the outcome of a
 * write is unknown, the client sends exactly the same command again, to any node, until it knows the outcome or
 * reaches the limit of attempts.
 */
export class SessionClient extends Client {
  private session: OpenSession | null = null;

  constructor(
    cluster: Cluster,
    caller: Caller,
    random: Random,
    private readonly options: SessionClientOptions,
  ) {
    super(cluster, caller, random, options);
  }

  protected takeTurn(done: () => void): void {
    const { session, random } = this;
    if (session === null) {
      return this.openSession(this.options.ttlMs, (id) => {
        if (id !== null) this.session = { id, next: 1, unanswered: new Set() };
        done();
      });
    }
    const writes = random.integer([1, maxBurst]);
    const ended = afterAll(writes, done);
    for (let write = 0; write < writes; write++) this.write(session, ended);
  }

  private write(session: OpenSession, ended: () => void): void {
    const { journal, oracles } = this.cluster.world;
    const { history } = oracles;
    const write = history.beginWrite(drawWrite(this.random, this.options.keys, maxCommandBytes));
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
      if (++tries > maxTries || this.isStopped) {
        fail();
        return;
      }
      if (tries > 1) journal.counts.writesRepeated++;
      this.attempt(`write ${write.id}, try ${tries}`, propose, (answer) => {
        if ('index' in answer) {
          history.acknowledged(write, answer.index, answer.result);
          end();
          return;
        }
        inDoubt ||= answer.outcome === 'unknown';
        if (answer.code === 'session-sequence' || answer.code === 'key-reused') {
          const detail = `write ${write.id} is rejected: ${answer.code}`;
          journal.violate(rules.firstResult, detail);
        } else if (answer.code === 'session-expired') {
          if (this.session === session) this.session = null;
          fail();
        } else this.after(pauseMs, attempt);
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
