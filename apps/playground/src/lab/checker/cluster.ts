import type { Entry, Message } from '@quorate/raft';
import {
  type CoreOptions,
  defaultLimits,
  encodeConfiguration,
  type Input,
  type RaftCore,
} from '@quorate/raft/internals';
import { type Answers, askOf, type Call, CallFailed, type CodeError } from './calls.js';
import { coresOf } from './cores.js';
import { DamageWatch, type EntryName, severities, severityOf } from './damage.js';
import { limits, type Opening } from './run.js';

export type Action = 'timer' | 'heartbeat' | 'write' | 'crash' | 'restart';

export interface Mail {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
  /** The id of the step that has sent it. */
  readonly cause: symbol;
  /** Its place among the messages of that step. */
  readonly place: number;
}

/** A move that keeps its meaning if earlier moves are left out. `move` is its text on the puzzle board. */
export type Step = { readonly id: symbol; readonly move: string } & (
  | { readonly action: Action; readonly node: string }
  | { readonly action: 'deliver' | 'copy'; readonly mail: Mail }
);

export interface Node {
  readonly id: string;
  readonly options: CoreOptions;
  /** While the node is down, the core with which it crashed. */
  core: RaftCore;
  isUp: boolean;
  log: readonly EntryName[];
}

/** Bare cores and the messages between them. Each move has the effect that it has on the puzzle board, much faster. */
export class Cluster {
  readonly nodes: readonly Node[];
  mail: Mail[] = [];
  readonly steps: Step[] = [];
  readonly calls: Call[] = [];
  readonly watch = new DamageWatch();
  /** The number of steps after which the watch found its worst damage. */
  damagedAfter = 0;
  /** Set if the last step has failed. */
  error: CodeError | null = null;
  writes = 0;
  /** The number of steps that another run has made before. */
  repeated = 0;
  readonly #createCore: (options: CoreOptions) => RaftCore;

  constructor(
    readonly opening: Opening,
    readonly answers: Answers,
  ) {
    this.#createCore = coresOf(
      askOf(answers, (call) => this.calls.push({ move: this.steps.length - 1, ...call })),
    );
    this.nodes = optionsOf(opening).map((options) => {
      const log = [...options.entries].map(nameOf);
      return { id: options.id, options, core: this.#createCore(options), isUp: true, log };
    });
    for (const { id, core, log } of this.nodes) this.watch.moved(id, core, log);
  }

  get running(): Node[] {
    return this.nodes.filter(({ isUp }) => isUp);
  }

  /** Then further moves have no effect. */
  get isOver(): boolean {
    return this.error !== null || severityOf(this.watch.worst) === severities.worst;
  }

  node(id: string): Node | undefined {
    return this.nodes.find((node) => node.id === id);
  }

  onLink(from: string, to: string): Mail[] {
    return this.mail.filter((mail) => mail.from === from && mail.to === to);
  }

  /** Does nothing if the action is not possible. */
  act(action: Action, node: Node, id = Symbol()): void {
    const { core, isUp } = node;
    const leads = isUp && core.role === 'leader';
    const write = leads && this.writes < limits.writes;
    if (!{ timer: isUp && !leads, heartbeat: leads, write, crash: isUp, restart: !isUp }[action]) {
      return;
    }
    this.#play({ id, move: `${action} ${node.id}`, action, node: node.id }, node, () => {
      if (action === 'crash') {
        node.isUp = false;
        this.mail = this.mail.filter(({ from, to }) => from !== node.id && to !== node.id);
      } else if (action === 'restart') {
        node.core = this.#createCore(node.options);
        node.isUp = true;
      } else if (action === 'write') {
        const commands = [{ type: 'command', data: Uint8Array.of(this.writes++) }] as const;
        this.#step(node, { type: 'propose', id: 1, forward: false, commands });
      } else {
        if (action === 'timer') core.setElectionDeadline(0);
        this.#step(node, { type: 'tick' });
      }
    });
  }

  /** With `copy`, the message also keeps waiting. */
  deliver(mail: Mail, action: 'deliver' | 'copy' = 'deliver', id = Symbol()): void {
    const { from, to, message } = mail;
    const node = this.node(to);
    if (node === undefined) return;
    const position = this.onLink(from, to).indexOf(mail);
    const move = `${action === 'copy' ? 'copy ' : ''}${from}>${to}${position === 0 ? '' : `#${position + 1}`}`;
    this.#play({ id, move, action, mail }, node, () => {
      if (action === 'deliver') this.mail.splice(this.mail.indexOf(mail), 1);
      this.#step(node, { type: 'message', from, incarnation: from, message });
    });
  }

  /** Plays moves in the notation of the puzzle board, and skips those that are impossible. */
  follow(moves: readonly string[]): this {
    for (const move of moves) {
      const [action, id = ''] = move.split(' ');
      const [, from = '', to = '', position = 1] = /(n\d)>(n\d)(?:#(\d+))?/.exec(move) ?? [];
      const mail = this.onLink(from, to)[Number(position) - 1];
      const node = this.node(id);
      if (mail) this.deliver(mail, action === 'copy' ? 'copy' : 'deliver');
      else if (node && action !== 'copy') this.act(action as Action, node);
    }
    return this;
  }

  /** Repeats the steps of another run as far as they are possible. If a message is missing, takes the newest of its type. */
  repeat(steps: readonly Step[]): this {
    for (const step of steps) {
      if ('node' in step) {
        const node = this.node(step.node);
        if (node) this.act(step.action, node, step.id);
        continue;
      }
      const { from, to, message, cause, place } = step.mail;
      const similar = this.onLink(from, to).filter((mail) => mail.message.type === message.type);
      const ofCause = similar.filter((mail) => mail.cause === cause);
      const mail = ofCause.find((one) => one.place === place) ?? ofCause[0] ?? similar.at(-1);
      if (mail) this.deliver(mail, step.action, step.id);
    }
    this.repeated = this.steps.length;
    return this;
  }

  #play(step: Step, node: Node, play: () => void): void {
    if (this.isOver) return;
    this.steps.push(step);
    try {
      play();
    } catch (error) {
      if (!(error instanceof CallFailed)) throw error;
      this.error = error.error;
      return;
    }
    const { worst } = this.watch;
    if (node.log.length > node.core.lastIndex) node.log = node.log.slice(0, node.core.lastIndex);
    if (node.isUp) this.watch.moved(node.id, node.core, node.log);
    else this.watch.crashed(node.id);
    if (this.watch.worst !== worst) this.damagedAfter = this.steps.length;
  }

  /** As on the board, a write to the disk ends within the move, and a mere notice of a commit is lost. */
  #step(node: Node, input: Input, commitBefore = node.core.commitIndex): void {
    const { write, messages } = node.core.step(0, input);
    const cause = this.steps.at(-1)?.id ?? Symbol();
    for (const [place, { to, message }] of messages.entries()) {
      const isNotice =
        message.type === 'append-request' &&
        message.entries.length === 0 &&
        message.commit > commitBefore;
      if (this.node(to)?.isUp && !isNotice) {
        this.mail.push({ from: node.id, to, message, cause, place });
      }
    }
    if (write === null) return;
    const added = [...write.entries].map(nameOf);
    if (added[0]) node.log = node.log.slice(0, added[0].index - 1).concat(added);
    this.#step(node, { type: 'persisted', write: write.id }, commitBefore);
  }
}

function nameOf({ index, term, type, data }: Entry): EntryName {
  return { index, term, type, write: type === 'command' ? (data[0] ?? null) : null };
}

/** Time stays at 0. So no timer runs out by itself, and a leader sends heartbeats at each tick. */
const timing = { heartbeatMs: 0, electionMs: [1, 1], stallMs: 1 } as const;
const noData = new Uint8Array();

/** The stored entries have the types that they have on the board. */
function optionsOf({ logs, batchSize }: Opening): CoreOptions[] {
  const members = logs.map((_, at) => {
    const id = `n${at + 1}`;
    return {
      id,
      address: id,
      incarnation: id,
      role: 'voter' as const,
      promote: false,
      attributes: {},
    };
  });
  const data = encodeConfiguration({ members, outgoing: null });
  function entryOf(term: number, at: number, terms: readonly number[]): Entry {
    if (at === 0) return { index: 1, term, type: 'configuration', data };
    return { index: at + 1, term, type: terms[at - 1] === term ? 'command' : 'noop', data: noData };
  }
  const hardState = { term: Math.max(...logs.flat()), votedFor: null };
  return members.map(({ id }, at) => ({
    id,
    incarnation: id,
    hardState,
    base: { index: 0, term: 0 },
    entries: logs[at]?.map(entryOf) ?? [],
    commitIndex: 0,
    snapshot: null,
    timing,
    limits: { ...defaultLimits, maxAppendEntries: batchSize },
    elections: { preVote: false, priority: 10 },
    leaseReads: false,
    random: () => 0,
    now: 0,
  }));
}
