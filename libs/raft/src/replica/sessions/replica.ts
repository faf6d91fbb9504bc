import { isError, messageOf } from '../../any-error.js';
import { mustSupport } from '../features.js';
import { decodeConfiguration, type Configuration } from '../../core/configuration.js';
import type { Entry } from '../../core/entry.js';
import { CannotApplyError, type FailedEntry, RefusedCommandError } from '../../errors.js';
import { type AsyncRestoration, isThenable, synchronous } from '../async-methods.js';
import { checkedChunks, checkedRestoration } from '../checked-snapshots.js';
import type { FailureOptions } from '../failure-options.js';
import type { Proposed } from '../proposed.js';
import { StartedChunks } from '../started-chunks.js';
import type { Command, RaftExtensions, SnapshotMachine, StateMachine } from '../state-machine.js';
import { copy } from '../../values/copy.js';
import { isScalar, type Fields } from '../../values/kinds.js';
import { Deadlines } from '../time/deadlines.js';
import type { Applied } from './applied.js';
import { CommandFailure, droppedResult, refusalPrefix } from './command-failure.js';
import { jsonResults, type ResultCodec } from './kept-result.js';
import { isTimeEntry } from './session-entry.js';
import type { SessionEvent } from './session-event.js';
import { encodeImage, ImageReader } from './session-snapshot.js';
import type { SessionRules } from './session-rules.js';
import { SessionTable, type SessionTablePorts } from './session-table.js';

export interface ReplicaOptions<Result> extends FailureOptions {
  readonly stateMachine: StateMachine<Result>;
  readonly results?: ResultCodec<Result> | undefined;
  readonly rules?: SessionRules;
  tell(event: SessionEvent): void;
}

/**
 * The replicated state of a node: the caller's state machine, and the sessions that make sure that each
 * command is applied once. All committed entries are applied here.
 */
export class Replica<Result> {
  readonly sessions: SessionTable<Result | CommandFailure>;
  readonly deadlines: Deadlines;
  readonly extensions: RaftExtensions<Result>;
  readonly skipCommands: readonly FailedEntry[];
  /** From the call of an async `finish` until `restored`. The state then matches no log index, so reads must wait. */
  isBeingReplaced = false;
  private readonly perform: (command: Command) => Result | CommandFailure;
  private readonly results: ResultCodec<Result>;

  constructor(options: ReplicaOptions<Result>) {
    const { stateMachine, results, rules } = options;
    this.perform = applyWith(stateMachine, options);
    this.skipCommands = options.skipCommands ?? [];
    this.results = results ?? jsonResults();
    const extensions = stateMachine.raftExtensions ?? {};
    this.extensions = extensions;
    this.deadlines = extensions.deadlines ?? new Deadlines();
    const ports: SessionTablePorts<Result | CommandFailure> = {
      apply: this.perform,
      extensions,
      detach: (answer) =>
        stateMachine.hasImmutableResults === true || answer.result instanceof CommandFailure
          ? answer
          : detached(answer as Proposed<Result>, this.results),
      tell: (event) => options.tell(event),
      timePassed: (at) =>
        this.deadlines.advance(at.clusterTimeMs, (names) =>
          synchronous('raftExtensions.expired', extensions.expired?.(names, at)),
        ),
      resultBytes: (result) =>
        result instanceof CommandFailure
          ? 0
          : (synchronous('raftExtensions.resultBytes', extensions.resultBytes?.(result)) ?? 0),
      droppedResult,
    };
    this.sessions = new SessionTable(ports, rules);
    extensions.useKeys?.({
      find: (key) => this.sessions.findKey(key),
      keep: (key, fingerprint, answer) => this.sessions.keepKey(key, fingerprint, answer),
      rename: (nameOf) => {
        const image = this.sessions.image();
        const keys = image.keys.map((kept) => ({ ...kept, key: nameOf(kept.key) }));
        this.sessions.replaceBy({ ...image, keys });
        this.reportKeptResults();
      },
    });
  }

  /** Throws the errors of the state machine, and also throws if the state machine lacks a feature. The node then stops. */
  apply(entry: Entry): Applied<Result> {
    const { index, term, data } = entry;
    const { clusterTimeMs } = this.sessions;
    switch (entry.type) {
      case 'command':
        return { index, term, result: this.perform({ index, term, data, clusterTimeMs }) };
      case 'session': {
        const applied = this.sessions.apply(entry);
        this.reportKeptResults();
        return applied;
      }
      case 'configuration': {
        const configuration = decodeConfiguration(data);
        mustSupport('this node', this.extensions, configuration);
        this.reportConfiguration(configuration);
        if (configuration.replacedAt === index) {
          synchronous(
            'raftExtensions.clusterReplaced',
            this.extensions.clusterReplaced?.({ index, term, clusterTimeMs }),
          );
        }
        return { index, term, result: undefined };
      }
      case 'noop':
        return { index, term, result: undefined };
    }
  }

  /** Call this with the configuration of a snapshot, after the state was restored from it. */
  restored(configuration: Configuration): void {
    this.isBeingReplaced = false;
    this.reportConfiguration(configuration);
    this.reportKeptResults();
  }

  /** Snapshots of the sessions and deadlines, followed by those of the state machine. */
  snapshots(machine: SnapshotMachine): SnapshotMachine {
    return {
      hasStableSnapshots: machine.hasStableSnapshots === true,
      snapshot: () =>
        chained(
          encodeImage({ ...this.sessions.image(), deadlines: this.deadlines.all() }, this.results),
          machine.snapshot(),
        ),
      restore: () => this.restoration(checkedRestoration(machine.restore())),
    };
  }

  private reportConfiguration(configuration: Configuration): void {
    const result = this.extensions.configurationApplied?.(configuration);
    synchronous('raftExtensions.configurationApplied', result);
  }

  private reportKeptResults(): void {
    const result = this.extensions.keptResultsCounted?.(this.sessions.keptBytes);
    synchronous('raftExtensions.keptResultsCounted', result);
  }

  private restoration(state: AsyncRestoration): AsyncRestoration {
    const deadlines = this.deadlines.restore();
    const image = new ImageReader<Result>(this.results, (deadline) => deadlines.add(deadline));
    return {
      write: (chunk) => (image.wantsMore ? image : state).write(chunk),
      finish: () => {
        const sessions = image.finish();
        deadlines.finish(sessions.clusterTime);
        const finished = state.finish();
        this.sessions.replaceBy(sessions);
        this.isBeingReplaced = isThenable(finished);
        return finished;
      },
    };
  }
}

/** The chunks of the sessions, then those of the state. The first read starts both, so that they show the same index. Always closes the state. */
function* chained(
  sessions: Iterable<Uint8Array>,
  state: Iterable<Uint8Array>,
): Generator<Uint8Array> {
  const chunks = new StartedChunks(checkedChunks(state));
  try {
    yield* sessions;
    yield* chunks;
  } finally {
    chunks.return();
  }
}

/** Wraps the state machine's `apply` so that a rejected or skipped command has a result. If it throws, the node stops. */
export function applyWith<Result>(
  machine: Pick<StateMachine<Result>, 'apply'>,
  { skipCommands = [] }: FailureOptions,
): (command: Command) => Result | CommandFailure {
  const termsByIndex = new Map(skipCommands.map(({ index, term }) => [index, term]));
  return (command) => {
    if (termsByIndex.get(command.index) === command.term) {
      return new CommandFailure('SkippedCommand', 'the operators of this cluster skip it');
    }
    try {
      return synchronous('stateMachine.apply', machine.apply(command));
    } catch (error) {
      if (!(error instanceof RefusedCommandError) || isFromThisMachine(error)) throw error;
      return new CommandFailure(refusalPrefix + error.name, error.message, error.cause);
    }
  };
}

/**
 * Why the node stops at this entry. For a command, the text says how to skip it, and how `apply`
 * can reject it.
 * @param skipped stay in the advised setting, or the next start would stop at one of them again
 */
export function failureAt(entry: Entry, cause: unknown, skipped: readonly FailedEntry[]): string {
  const text = `the state machine at entry ${entry.index} of term ${entry.term} threw: ${messageOf(cause)}`;
  if (entry.type === 'configuration' || isTimeEntry(entry)) return text;
  const hint = isFromThisMachine(cause)
    ? ''
    : ' (To reject a command without stopping, apply must throw a RefusedCommandError.)';
  const positions = [...skipped, entry].map(({ index, term }) => `${index}/${term}`).join();
  return (
    `${text.replace(/\.$/, '')}.${hint} Every node that cannot apply this command stops, and stops again at each start. ` +
    'Start a version that can apply it, or skip the command on all nodes, with the option ' +
    `skipCommands or RAFT_SKIP_COMMANDS=${positions}`
  );
}

/**
 * Whether the error may be caused by this machine, so that other members can apply the command. Storing it as
 * a result would then make the members' states differ. These are system errors, and
 * errors that the state machine marks with `CannotApplyError`.
 */
function isFromThisMachine(error: unknown): boolean {
  if (!isError(error)) return false;
  return (
    error instanceof CannotApplyError ||
    'syscall' in error ||
    'errno' in error ||
    isFromThisMachine(error.cause)
  );
}

/** An answer that later commands do not change, although its result may be a part of the state. */
function detached<Result>(answer: Proposed<Result>, codec: ResultCodec<Result>): Proposed<Result> {
  const { index, term, result } = answer;
  if (typeof result !== 'object' || result === null) return answer;
  if (isFlat(result)) {
    return Object.isFrozen(result) ? answer : { index, term, result: { ...result } };
  }
  try {
    return { index, term, result: copy(result, 'result') };
  } catch {
    return withEncoded(answer, codec);
  }
}

function isFlat(result: object): boolean {
  if (Reflect.getPrototypeOf(result) !== Object.prototype) return false;
  for (const name in result) if (!isScalar((result as Fields)[name])) return false;
  return true;
}

/** An instance of a class cannot be copied. The answer returns the instance until it changes, and afterwards the value that a snapshot would have kept. */
function withEncoded<Result>(
  answer: Proposed<Result>,
  codec: ResultCodec<Result>,
): Proposed<Result> {
  const { index, term, result } = answer;
  const encoded = () => {
    try {
      return Buffer.from(codec.encode(result));
    } catch {
      // A node without snapshots may have results that its codec cannot encode.
      return null;
    }
  };
  const first = encoded();
  if (first === null) return answer;
  return {
    index,
    term,
    get result() {
      return encoded()?.equals(first) ? result : codec.decode(first);
    },
  };
}
