import type { RaftError } from '@quorate/raft';
import { machineOf } from '@quorate/typed/internals';
import type { Caller, Ended } from '../load/caller.js';
import { afterAll, Client, type Load, type Pace } from '../load/client.js';
import { rules } from '../oracles/rules.js';
import { withGlobals } from '../time/globals.js';
import type { Random } from '../time/random.js';
import { textOf } from '../workload/text-of.js';
import type { Cluster } from '../world/cluster.js';
import type { Process } from '../world/world.js';
import { actionTimeoutMs, type ProgramRun } from './program-run.js';
import { callIn } from './typed-workload.js';

const burstChance = 0.2;
const maxBurst = 6;
const keyedChance = 0.15;
const readChance = 0.2;
/** An action that waits behind others can take twice as long. */
const limits = { read: { timeoutMs: actionTimeoutMs }, action: { timeoutMs: 2 * actionTimeoutMs } };
/** After this time a client continues, because the process may have crashed or paused. */
const patienceMs = 1000;

type Call = ReturnType<typeof callIn>;
type Methods = Record<string, (...args: unknown[]) => Promise<unknown>>;
/** The result or the refusal of an action, as text; null if the call has failed for another reason. */
type Answered = (answer: string | null) => void;

/** Clients that call the methods of typed state at any replica. Each has one call at a time, or one burst. */
export class ActionClients extends Client implements Load {
  private keys = 0;

  constructor(
    cluster: Cluster,
    caller: Caller,
    private readonly programs: ProgramRun,
    random: Random,
    pace: Pace,
  ) {
    super(cluster, caller, random, pace);
  }

  write(process: Process, ended: Ended): void {
    this.draw(process, 1, ([call]) => {
      if (call === undefined) ended(false);
      else this.send(process, call, undefined, (answer) => ended(answer !== null));
    });
  }

  read(process: Process, ended: Ended): void {
    const { counts } = this.cluster.world.journal;
    const { state } = this.programs.programOf(process.raft);
    const read = () => state.read(() => undefined);
    this.caller.order(process, 'read', limits.read, read, (succeeded) => {
      counts[succeeded ? 'readsAnswered' : 'readsFailed']++;
      ended(succeeded);
    });
  }

  protected takeTurn(done: () => void): void {
    const { cluster, random } = this;
    const running = cluster.running();
    if (running.length === 0) return done();
    const process = random.pick(running);
    const over = this.caller.waitAtMost(patienceMs, done);
    if (random.chance(readChance)) return this.read(process, over);
    this.draw(process, random.chance(burstChance) ? random.integer([2, maxBurst]) : 1, (calls) => {
      if (calls.length === 0) over();
      const ended = afterAll(calls.length, over);
      for (const call of calls) {
        if (random.chance(keyedChance)) this.sendTwice(process, call, ended);
        else this.send(process, call, undefined, ended);
      }
    });
  }

  /** Lets the workload choose calls for the state of a replica. Reports none if the replica serves no read. */
  private draw(process: Process, count: number, drawn: (calls: readonly Call[]) => void): void {
    const { release, state, globals } = this.programs.programOf(process.raft);
    const one = () => withGlobals(globals, () => release.command(this.random, machineOf(state)));
    const choose = () => Array.from({ length: count }, () => callIn(one()));
    const read = () => state.read(choose, { consistency: 'local' });
    this.caller.call(process, 'local read', limits.read, read, {
      describe: () => 'done',
      resolve: drawn,
      reject: () => drawn([]),
    });
  }

  /** Calls with an idempotency key, and soon again at any replica of the same release. Both must get the same answer. */
  private sendTwice(process: Process, call: Call, ended: () => void): void {
    const { cluster, programs, random } = this;
    const { timeline, journal } = cluster.world;
    const key = `key ${++this.keys}`;
    let first: string | null = null;
    const answered: Answered = (answer) => {
      first ??= answer;
      if (answer === null || answer === first) return;
      journal.violate(rules.firstResult, `${key} gets ${answer} after ${first}`);
    };
    this.send(process, call, key, (answer) => {
      answered(answer);
      ended();
    });
    const releaseOf = ({ raft }: Process) => programs.programOf(raft).release;
    timeline.after(random.early([0, patienceMs]), () => {
      const same = cluster.running().filter((other) => releaseOf(other) === releaseOf(process));
      if (same.length === 0 || this.isStopped) return;
      journal.counts.writesRepeated++;
      this.send(random.pick(same), call, key, answered);
    });
  }

  private send(process: Process, call: Call, key: string | undefined, answered: Answered): void {
    const { counts } = this.cluster.world.journal;
    const { state } = this.programs.programOf(process.raft);
    const [action, ...args] = call;
    const name = `${action}(${textOf(args).slice(1, -1)})${key === undefined ? '' : ` with ${key}`}`;
    const start = async () => {
      const methods = (key === undefined ? state : state.withKey(key)) as Methods;
      if (methods[action] === undefined) throw new TypeError(`the class has no action ${action}`);
      return methods[action](...args);
    };
    const acknowledged = (answer: string) => {
      counts.writesAcknowledged++;
      answered(answer);
    };
    this.caller.call(process, name, limits.action, start, {
      describe: (result) => `returns ${textOf(result)}`,
      resolve: (result) => acknowledged(`the result ${textOf(result)}`),
      reject: ({ code, outcome }: RaftError) => {
        if (code === 'command-failed') return acknowledged('a refusal');
        counts[outcome === 'unknown' ? 'writesUnknown' : 'writesRefused']++;
        answered(null);
      },
    });
  }
}
