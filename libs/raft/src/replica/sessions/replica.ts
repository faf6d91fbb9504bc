import { type Configuration, decodeConfiguration } from '../../core/configuration.js';
import type { Entry } from '../../core/entry.js';
import { mustSupport } from '../../cluster/features/support.js';
import type { FailureOptions } from '../../node/options.js';
import type { Proposed } from '../../node/proposed.js';
import type {
  Command,
  RaftExtensions,
  Restoration,
  StateMachine,
} from '../../node/state-machine.js';
import type { SnapshotMachine } from '../../node/snapshots/snapshot-io.js';
import { StartedChunks } from '../../node/snapshots/started-chunks.js';
import { Deadlines } from '../time/deadlines.js';
import type { Applied } from './applied.js';
import { applyWith } from './apply-with.js';
import { jsonResults, type ResultCodec } from './kept-result.js';
import { CommandFailure, droppedResult } from './command-failure.js';
import { detached } from './detached-answer.js';
import type { SessionEvent } from './session-event.js';
import { encodeImage, ImageReader } from './session-image.js';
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
  private readonly perform: (command: Command) => Result | CommandFailure;
  private readonly results: ResultCodec<Result>;

  constructor(options: ReplicaOptions<Result>) {
    const { stateMachine, results, rules } = options;
    this.perform = applyWith(stateMachine, options);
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
        this.deadlines.advance(at.clusterTimeMs, (names) => extensions.expired?.(names, at)),
      resultBytes: (result) =>
        result instanceof CommandFailure ? 0 : (extensions.resultBytes?.(result) ?? 0),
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
        extensions.keptResultsCounted?.(this.sessions.keptBytes);
      },
    });
  }

  /** Throws what the state machine throws, and if it lacks a feature. That stops the node. */
  apply(entry: Entry): Applied<Result> {
    const { index, term, data } = entry;
    const { clusterTimeMs } = this.sessions;
    switch (entry.type) {
      case 'command':
        return { index, term, result: this.perform({ index, term, data, clusterTimeMs }) };
      case 'session': {
        const applied = this.sessions.apply(entry);
        this.extensions.keptResultsCounted?.(this.sessions.keptBytes);
        return applied;
      }
      case 'configuration': {
        const configuration = decodeConfiguration(data);
        mustSupport('this node', this.extensions, configuration);
        this.extensions.configurationApplied?.(configuration);
        if (configuration.replacedAt === index) {
          this.extensions.clusterReplaced?.({ index, term, clusterTimeMs });
        }
        return { index, term, result: undefined };
      }
      case 'noop':
        return { index, term, result: undefined };
    }
  }

  /** Call this with the configuration of a snapshot, after the state was restored from it. */
  restored(configuration: Configuration): void {
    this.extensions.configurationApplied?.(configuration);
    this.extensions.keptResultsCounted?.(this.sessions.keptBytes);
  }

  /** Snapshots of the sessions and deadlines, followed by those of the state machine. */
  snapshots(machine: SnapshotMachine): SnapshotMachine {
    return {
      snapshot: () =>
        chained(
          encodeImage({ ...this.sessions.image(), deadlines: this.deadlines.all() }, this.results),
          machine.snapshot(),
        ),
      restore: () => this.restoration(machine.restore()),
    };
  }

  private restoration(state: Restoration): Restoration {
    const deadlines = this.deadlines.restore();
    const image = new ImageReader<Result>(this.results, (deadline) => deadlines.add(deadline));
    return {
      write: (chunk) => (image.wantsMore ? image : state).write(chunk),
      finish: () => {
        const sessions = image.finish();
        deadlines.finish(sessions.clusterTime);
        state.finish();
        this.sessions.replaceBy(sessions);
      },
    };
  }
}

/** The chunks of both in order. The first read starts both, so that they show the same index. Always closes the state. */
function* chained(
  sessions: Iterable<Uint8Array>,
  state: Iterable<Uint8Array>,
): Generator<Uint8Array> {
  if (!(Symbol.iterator in state)) {
    throw new TypeError(
      'stateMachine.snapshot must return an array or a generator of chunks. It cannot be async, because commands would change the state while it waits',
    );
  }
  const chunks = new StartedChunks(state);
  try {
    yield* sessions;
    yield* chunks;
  } finally {
    chunks.return();
  }
}
