import { encodeCommand, type KeyCommand, keysOf } from '@quorate/kv';
import { type CallOptions, type Proposed, RaftError, type RaftNode } from '@quorate/raft';
import { listsFeature } from '@quorate/raft/internals';
import { WriteLists } from '@quorate/services';
import type { Caller } from '../load/caller.js';
import { type Attempt, Client, drawWrite, type Failure, pauseMs } from '../load/client.js';
import type { BegunWrite } from '../oracles/history.js';
import { rules } from '../oracles/rules.js';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import { type Observation, withPayload } from '../world/ledger.js';

const thinkMs: Span = [50, 400];
const batchSize: Span = [4, 10];
const sessionTtlMs = 3000;
const keys = 4;
const maxTries = 8;

interface OpenWrite {
  readonly begun: BegunWrite;
  readonly command: KeyCommand;
  readonly sequence: number;
  inDoubt: boolean;
}

type WriteAnswer = Proposed<Observation> | Failure;

/**
 * Sends batches in a session, as the product's client and nodes do together. Each attempt may have other writes, another
 * order and another encoding than the attempt before.
 */
export class BatchClient extends Client {
  private session: number | null = null;
  private nextSequence = 1;

  constructor(
    cluster: Cluster,
    caller: Caller,
    random: Random,
    private readonly draw: () => KeyCommand,
  ) {
    super(cluster, caller, random, { thinkMs });
  }

  protected takeTurn(done: () => void): void {
    const { session, random } = this;
    if (session === null) {
      return this.openSession(sessionTtlMs, (id) => {
        this.session = id;
        done();
      });
    }
    const writes = Array.from({ length: random.integer(batchSize) }, () => {
      const command = this.draw();
      const request = drawWrite(random, keys, 0);
      const begun = this.history.beginWrite({ ...request, payload: encodeCommand(command) });
      return { begun, command, sequence: this.nextSequence++, inDoubt: false };
    });
    this.send(session, writes, 1, done);
  }

  private get history() {
    return this.cluster.world.oracles.history;
  }

  private send(
    session: number,
    wanted: readonly OpenWrite[],
    tries: number,
    done: () => void,
  ): void {
    const { random } = this;
    const isOver = tries > maxTries || this.isStopped || this.session !== session;
    // Some callers give up.
    const writes = wanted.filter(() => !isOver && !random.chance(0.05));
    for (const write of wanted.filter((one) => !writes.includes(one))) {
      this.history.writeFailed(write.begun, write.inDoubt ? 'unknown' : 'not-applied');
    }
    if (writes.length === 0) return done();
    if (tries > 1) this.cluster.world.journal.counts.writesRepeated += writes.length;
    if (random.chance(0.3)) writes.reverse();
    const name = `batch of the writes ${writes.map(({ begun }) => begun.id).join(', ')}, try ${tries}`;
    this.attempt(name, this.attemptOf(session, writes), (answer) => {
      const open = writes.filter((write, at) =>
        this.staysOpen(write, 'answers' in answer ? answer.answers[at] : answer),
      );
      this.after(pauseMs, () => this.send(session, open, tries + 1, done));
    });
  }

  private attemptOf(
    id: number,
    writes: readonly OpenWrite[],
  ): Attempt<{ index: number; answers: WriteAnswer[] }> {
    const acknowledgedBelow = Math.min(...writes.map(({ sequence }) => sequence));
    // Some nodes act as if they did not know yet that the feature is on.
    const isCurrent = this.random.chance(0.8);
    return async (raft, call) => {
      const hasLists = isCurrent && raft.features.has(listsFeature);
      const lists = new WriteLists(withOptions(raft, call), true);
      const proposed = writes.map(({ begun, command, sequence }) => {
        const data = withPayload(begun.data, encodeCommand(command, hasLists));
        const session = { id, sequence, acknowledgedBelow };
        return hasLists
          ? lists.propose(data, keysOf(command), { session })
          : raft.propose(data, { ...call, session });
      });
      const answers = await Promise.all(proposed.map((one) => one.catch(asFailure)));
      return { index: raft.marks.applied, answers };
    };
  }

  private staysOpen(write: OpenWrite, answer: WriteAnswer | undefined): boolean {
    if (answer === undefined || 'index' in answer) {
      // Some answers are lost, so that repeats do not depend on faults.
      const isLost = answer === undefined || this.random.chance(0.3);
      if (isLost) write.inDoubt = true;
      else this.history.acknowledged(write.begun, answer.index, answer.result);
      return isLost;
    }
    write.inDoubt ||= answer.outcome === 'unknown';
    if (answer.code === 'session-expired') this.session = null;
    if (answer.code === 'session-sequence') {
      const detail = `write ${write.begun.id} is rejected: ${answer.code}`;
      this.cluster.world.journal.violate(rules.firstResult, detail);
    }
    return true;
  }
}

function withOptions(
  raft: RaftNode<Observation>,
  call: CallOptions,
): Pick<RaftNode<Observation>, 'propose' | 'proposeList'> {
  return {
    propose: (data, options) => raft.propose(data, { ...options, ...call }),
    proposeList: (list) => raft.proposeList(list, call),
  };
}

function asFailure(error: unknown): Failure {
  if (error instanceof RaftError) return error;
  throw error;
}
