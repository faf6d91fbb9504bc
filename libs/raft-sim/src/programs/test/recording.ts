import type { RaftError } from '@quorate/raft';
import { Replicated, type ReplicatedClass, type StateChange } from '@quorate/typed';
import { textOf } from '../../workload/text-of.js';
import type { Workload } from '../../workload/workload.js';
import { workloadOf } from '../typed-workload.js';
import type { Action, Release, Result, State } from './generated-releases.js';

/** A call that has changed the state, as `onChange` reports it. */
export interface RecordedChange {
  readonly id: number;
  readonly result: Result;
}

/** One call of a method. Calls with an idempotency key can have the same id. */
export interface Attempt {
  readonly id: number;
  readonly release: Release;
  readonly replica: object;
  readonly hasKey: boolean;
  /** Runs the same action with the same arguments. */
  readonly run: (state: State) => Result;
  /** The number of changes that any replica had reported when it began, and when it ended. */
  readonly from: number;
  to: number;
  /** The result, the message of a refusal, or the outcome of another error. */
  ending: { result: Result } | { refusal: string } | 'not-applied' | 'unknown';
}

type Replica = InstanceType<ReplicatedClass<State, Release['actions']>>;
type Method = (id: number, choice: number) => Promise<Result>;

/** Makes workloads whose classes record all calls and changes. It uses only what an application can use. */
export class Recording {
  readonly attempts: Attempt[] = [];
  /** In log order. */
  readonly changes: RecordedChange[] = [];
  /** Changes that a replica has reported differently from the first one. */
  readonly disagreements: string[] = [];
  /** The latest state that each release has seen, as text. */
  readonly states = new Map<Release, string>();
  private readonly reported = new Map<string, string>();
  private ids = 0;

  workloadOf(release: Release): Workload {
    const migrations = Object.fromEntries(release.migrations.map((one, at) => [at + 1, one]));
    const record = (replica: Replica) => this.record(replica, release);
    class Recorded extends Replicated(release.initial, release.actions, { migrations }) {
      constructor() {
        super();
        record(this);
      }
    }
    return workloadOf(Recorded, {
      command: (random) => [
        random.pick(Object.keys(release.actions)),
        ++this.ids,
        random.integer([0, 10_000]),
      ],
      invariant: (state) => void this.states.set(release, stateText(state)),
    });
  }

  private record(replica: Replica, release: Release): void {
    // `withKey` calls the overrides too, before it returns.
    let hasKey = false;
    const methods = replica as unknown as Record<string, Method>;
    for (const [name, action] of Object.entries(release.actions)) {
      const call = methods[name]!.bind(replica);
      methods[name] = (...args) => this.method(call, action, { release, replica, hasKey })(...args);
    }
    const withKey = replica.withKey.bind(replica);
    const keyed =
      (key: string, name: string): Method =>
      (...args) => {
        hasKey = true;
        const result = withKey(key)[name]!(...args);
        hasKey = false;
        return result;
      };
    const names = Object.keys(release.actions);
    replica.onChange(this.listener());
    Object.assign(replica, {
      withKey: (key: string) => Object.fromEntries(names.map((name) => [name, keyed(key, name)])),
    });
  }

  private method(
    call: Method,
    action: Action,
    caller: Pick<Attempt, 'release' | 'replica' | 'hasKey'>,
  ): Method {
    return async (id, choice) => {
      const run = (state: State) => action(state, id, choice);
      const from = this.changes.length;
      const attempt: Attempt = { ...caller, id, run, from, to: Infinity, ending: 'unknown' };
      this.attempts.push(attempt);
      try {
        const result = await call(id, choice);
        attempt.ending = { result };
        return result;
      } catch (error) {
        const { code, outcome, cause } = error as RaftError;
        attempt.ending =
          code === 'command-failed' ? { refusal: (cause as Error).message } : outcome;
        throw error;
      } finally {
        attempt.to = this.changes.length;
      }
    };
  }

  /** The replica that applies an entry first reports it first, so the changes arrive in log order. */
  private listener(): (change: StateChange<Release['actions']>) => void {
    let [lastIndex, position] = [0, 0];
    return (change) => {
      if (change.action === null) return;
      const { index, args, result } = change;
      [lastIndex, position] = [index, index === lastIndex ? position + 1 : 0];
      const [place, text] = [`${index}.${position}`, textOf(change)];
      const first = this.reported.get(place);
      if (first === undefined) {
        this.reported.set(place, text);
        this.changes.push({ id: args[0], result });
      } else if (first !== text) this.disagreements.push(`${text} instead of ${first}`);
    };
  }
}

/** The order of the fields at the top depends on the order in which releases have brought them. */
export function stateText(state: State): string {
  return textOf(Object.entries(state).sort(([a], [b]) => a.localeCompare(b)));
}
