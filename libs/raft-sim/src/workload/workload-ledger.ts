import type { Command, Restoration, StateMachine } from '@quorate/raft';
import {
  applyWith,
  type AsyncRestoration,
  checkedChunks,
  checkMachine,
  comparedChunks,
  isThenable,
  warnOnce,
} from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { rules } from '../oracles/rules.js';
import {
  decodeCommand,
  Ledger,
  type Observation,
  payloadOf,
  withPayload,
} from '../world/ledger.js';
import { difference, textOf } from './text-of.js';
import type { Workload } from './workload.js';

/** What all ledgers of one run share. */
export interface SharedByLedgers {
  /** What each command has led to, as text, and in which release, by its index and its id. */
  readonly outcomes: Map<string, { readonly text: string; readonly release: number }>;
  readonly journal: Journal;
  /** During `act`, clocks and random numbers differ at each call, and are the same in each run of this seed. */
  withOwnGlobals<T>(act: () => T): T;
}

/** Results are compared after each command. Whole states take longer, so they are compared at every eighth index. */
const stateEvery = 8;

const asyncRestoration = (method: string) =>
  `The restoration's ${method} is async. A node waits for it, but the simulator cannot wait for real I/O, so its verdict may be wrong. Simulate with a synchronous restoration.`;

/** The first chunk of a snapshot. */
interface Head {
  readonly ledger: readonly string[];
  readonly state: string;
}

/**
 * A ledger with the state machine of a workload beside it. Each command has a part for both, so all rules about the order
 * and the outcome of calls also hold for the workload's commands.
 */
export class WorkloadLedger extends Ledger {
  readonly machine: StateMachine<unknown>;
  /** The commands of the last entry that had any, with the workload's results. */
  last: { readonly command: Command; readonly result: unknown }[] = [];
  private readonly perform: (command: Command) => unknown;
  private isRestored = false;

  /** @param release the position of the workload in the list of releases */
  constructor(
    private readonly run: SharedByLedgers,
    readonly workload: Workload,
    readonly release: number,
  ) {
    super();
    const machine = run.withOwnGlobals(() => workload.create());
    checkMachine(machine);
    this.machine = machine;
    this.perform = applyWith(machine, {});
    this.hasStableSnapshots = machine.hasStableSnapshots === true;
    const extensions = machine.raftExtensions ?? {};
    this.hooks = {
      features: extensions.features ?? [],
      ...(extensions.deadlines && { deadlines: extensions.deadlines }),
      expired: (names, at) => run.withOwnGlobals(() => extensions.expired?.(names, at)),
      sessionEnded: (id, at) => run.withOwnGlobals(() => extensions.sessionEnded?.(id, at)),
      configurationApplied: (configuration) => extensions.configurationApplied?.(configuration),
      keptResultsCounted: (bytes) => extensions.keptResultsCounted?.(bytes),
      listApplied: (index) => extensions.listApplied?.(index),
      otherEncoding: (data) => {
        const other = extensions.otherEncoding?.(payloadOf(data)) ?? null;
        return other && withPayload(data, other);
      },
    };
  }

  override apply(command: Command): Observation {
    const own = { ...command, data: payloadOf(command.data) };
    const result = this.run.withOwnGlobals(() => this.perform(own));
    if (this.last[0]?.command.index !== command.index) this.last = [];
    this.last.push({ command, result });
    this.compare(command, result);
    return super.apply(command);
  }

  /** Reads the first chunk at once and the others when they are needed, as a node does. */
  override *snapshot(): Generator<Uint8Array> {
    const ledger = Array.from(super.snapshot(), (chunk) => Buffer.from(chunk).toString());
    const head = [Buffer.from(JSON.stringify({ ledger, state: this.state() } satisfies Head))];
    for (const chunk of this.chunks()) {
      yield* head.splice(0);
      yield chunk;
    }
    yield* head;
  }

  override restore(): Restoration {
    const ledger = super.restore();
    const machine: AsyncRestoration | undefined = this.machine.restore?.();
    let head: Head | undefined;
    return {
      write: (chunk) => {
        if (head === undefined) head = JSON.parse(Buffer.from(chunk).toString()) as Head;
        else if (isThenable(machine?.write(chunk))) warnOnce(asyncRestoration('write'));
      },
      finish: () => {
        for (const chunk of head?.ledger ?? []) ledger.write(Buffer.from(chunk));
        ledger.finish();
        if (isThenable(machine?.finish())) warnOnce(asyncRestoration('finish'));
        this.isRestored = true;
        const [state, expected] = [this.state(), head?.state ?? ''];
        if (state === expected) return;
        const detail = `the snapshot after entry ${this.checkpoint.index} restores ${difference(state, expected)}`;
        this.run.journal.violate(rules.snapshotRestores, detail);
      },
    };
  }

  /** The first replica that applies an entry decides what is expected. */
  private compare({ index, data }: Command, result: unknown): void {
    const { outcomes, journal } = this.run;
    const state = index % stateEvery === 0 ? ` and the state ${this.state()}` : '';
    const outcome = `the result ${textOf(result)}${state}`;
    const place = `${index}/${decodeCommand(data).id}`;
    const expected = outcomes.get(place) ?? { text: outcome, release: this.release };
    outcomes.set(place, expected);
    if (outcome === expected.text) return;
    const has = difference(outcome, expected.text);
    if (this.isRestored) {
      const advice = 'It was restored from a snapshot, which may lack a part of the state';
      journal.violate(
        rules.snapshotRestores,
        `after entry ${index}, a replica has ${has}. ${advice}`,
      );
    } else if (this.release === expected.release) {
      const advice =
        'Commands must not use the time, random numbers or anything else outside the state';
      journal.violate(rules.sameState, `after entry ${index}, a replica has ${has}. ${advice}`);
    } else {
      const detail = `after entry ${index}, release ${this.release + 1} has ${has} in release ${expected.release + 1}`;
      const advice =
        'A release must not change what an existing command does. If only the snapshot format has changed, implement raftExtensions.canonicalState';
      journal.violate(rules.sameState, `${detail}. ${advice}`);
    }
  }

  private chunks(): Iterable<Uint8Array> {
    const { machine } = this;
    return machine.snapshot === undefined ? [] : checkedChunks(machine.snapshot());
  }

  private state(): string {
    const { machine, workload } = this;
    if (workload.state !== undefined) return textOf(workload.state(machine));
    // A machine may fill the same buffer again for its next chunk.
    const texts = Array.from(comparedChunks(machine), (one) => Buffer.from(one).toString('latin1'));
    return textOf(texts.join(''));
  }
}
