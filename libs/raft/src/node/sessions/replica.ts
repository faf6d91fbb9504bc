import type { Entry } from '../../core/entry.js';
import type { FailureOptions } from '../options.js';
import type { Command, Restoration, StateMachine } from '../state-machine.js';
import type { SnapshotMachine } from '../snapshots/snapshot-io.js';
import { StartedChunks } from '../snapshots/started-chunks.js';
import type { Applied } from './applied.js';
import { jsonResults, type ResultCodec } from './kept-result.js';
import { applyWith, type CommandFailure } from './command-failure.js';
import type { SessionEvent } from './session-event.js';
import { encodeImage, ImageReader } from './session-image.js';
import { type SessionRules } from './session-rules.js';
import { SessionTable } from './session-table.js';

export interface ReplicaOptions<Result> extends FailureOptions {
  readonly stateMachine: Pick<StateMachine<Result>, 'apply'>;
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
  private readonly perform: (command: Command) => Result | CommandFailure;
  private readonly results: ResultCodec<Result>;

  constructor(options: ReplicaOptions<Result>) {
    const { stateMachine, results, rules } = options;
    this.perform = applyWith(stateMachine, options);
    this.results = results ?? jsonResults();
    const ports = { apply: this.perform, tell: (event: SessionEvent) => options.tell(event) };
    this.sessions = new SessionTable(ports, rules);
  }

  /** Throws only what the state machine throws. That stops the node. */
  apply(entry: Entry): Applied<Result> {
    const { index, term, data } = entry;
    const { clusterTimeMs } = this.sessions;
    switch (entry.type) {
      case 'command':
        return { index, term, result: this.perform({ index, term, data, clusterTimeMs }) };
      case 'session':
        return this.sessions.apply(entry);
      case 'configuration':
      case 'noop':
        return { index, term, result: undefined };
    }
  }

  /** Snapshots of the sessions followed by those of the state machine. */
  snapshots(machine: SnapshotMachine): SnapshotMachine {
    return {
      snapshot: () => chained(encodeImage(this.sessions.image(), this.results), machine.snapshot()),
      restore: () => this.restoration(machine.restore()),
    };
  }

  private restoration(state: Restoration): Restoration {
    const image = new ImageReader<Result>(this.results);
    return {
      write: (chunk) => (image.wantsMore ? image : state).write(chunk),
      finish: () => {
        const sessions = image.finish();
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
