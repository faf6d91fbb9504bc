import type { CallOptions, RaftError, RaftNode } from '@quorate/raft';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { Observation } from '../world/ledger.js';
import type { Caller } from './caller.js';

const timeoutMs: Span = [100, 2000];
/** Between two attempts. */
export const pauseMs: Span = [0, 200];
/** Added to the timeout of a call before a client gives up, because the process may have crashed or paused. */
const patienceMs = 200;

export type Failure = Pick<RaftError, 'code' | 'outcome'>;
export type Attempt<T> = (raft: RaftNode<Observation>, options: CallOptions) => Promise<T>;

/** Sends the attempts of one client, each to any node. */
export class Attempts {
  constructor(
    private readonly cluster: Cluster,
    private readonly caller: Caller,
    private readonly random: Random,
  ) {}

  /** If the process does not answer in time, the command may have been applied, or may still be. */
  send<T extends { readonly index: number }>(
    name: string,
    attempt: Attempt<T>,
    answered: (answer: T | Failure) => void,
  ): void {
    const { random, caller, cluster } = this;
    const running = cluster.running();
    if (running.length === 0) {
      this.after(pauseMs, () => answered({ code: 'no-leader', outcome: 'not-applied' }));
      return;
    }
    const options = { timeoutMs: random.between(timeoutMs), forward: true };
    let open = true;
    const once = (answer: T | Failure) => {
      if (!open) return;
      open = false;
      cancel();
      answered(answer);
    };
    const gone = () => once({ code: 'deadline', outcome: 'unknown' });
    const cancel = cluster.world.timeline.after(options.timeoutMs + patienceMs, gone);
    const describe = ({ index }: T) => `done at ${index}`;
    const ends = { describe, resolve: once, reject: once };
    const process = random.pick(running);
    caller.call(process, name, options, () => attempt(process.raft, options), ends);
  }

  /** @param opened receives the id; null if the attempt has failed */
  openSession(ttlMs: number, opened: (id: number | null) => void): void {
    const open: Attempt<{ index: number }> = async (raft, options) => {
      const session = await raft.openSession({ ...options, ttlMs });
      // The client numbers its own commands, and sends no keep-alives.
      session.stop();
      return { index: session.id };
    };
    this.send('register', open, (answer) => {
      if ('index' in answer) this.cluster.world.journal.counts.sessionsOpened++;
      opened('index' in answer ? answer.index : null);
    });
  }

  after(span: Span, act: () => void): void {
    this.cluster.world.timeline.after(this.random.between(span), act);
  }
}
