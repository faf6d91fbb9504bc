import { onlyObserves } from '../cluster/cluster-requests.js';
import type { SentMessage } from '../cluster/links.js';
import type { Machine } from '../cluster/machine.js';
import type { ClusterAnswer, ClusterRequest, Details } from '../protocol.js';
import { ScriptedSimulation, type Script } from '../scripts/scripted-simulation.js';
import { type Board, maxMoves, type Move, type NodeAction, type Turn } from './board.js';
import { Clients } from './clients.js';
import { withFullRetries } from './full-retries.js';
import { type HeldMessage, Mailbox } from './mailbox.js';
import type { Game } from './puzzle.js';
import { type Cause, labelOf, type Snapshot, snapshotOf, type Step, storyOf } from './story.js';

/**
 * The time that passes in each move. Disks finish in it, a node that has restarted connects, and a leader sends
 * heartbeats. It is longer than the shortest election timeout, so no follower refuses a vote for its leader's sake.
 */
const moveMs = 400;
/** The length of each election timer. So no timer runs out by itself, and no leader gives up for lack of answers. */
const neverMs = 3_600_000;

function scriptOf({ nodes, without, batchSize, logs }: Game, hasRule: boolean): Script {
  return {
    setup: {
      seed: 1,
      founders: nodes,
      fault: hasRule ? null : (without?.fault ?? null),
      silentCrashes: true,
      // A run of the lab has its own logs, and must match the unchanged cores of the checker.
      adaptCore: logs ? undefined : withFullRetries,
      nodeOptions: {
        elections: { preVote: false },
        timing: { heartbeatMs: 300, electionMs: [350, neverMs] },
        limits: batchSize ? { maxAppendEntries: batchSize } : {},
      },
    },
    logs: logs ?? Object.fromEntries(Array.from({ length: nodes }, (_, at) => [`n${at + 1}`, [1]])),
    steps: [],
  };
}

/** Makes a move, and returns its sentences. */
type Play = () => Promise<string[]>;

/** A cluster in which nothing happens but the moves of a visitor. Its state follows from them alone. */
export class PuzzleSimulation extends ScriptedSimulation {
  readonly clients = new Clients(this);
  readonly #mailbox = new Mailbox();
  readonly #turns: Turn[] = [];
  /** The messages of the present move. */
  #sent: (SentMessage & { readonly arrive: () => void })[] = [];
  #hasOpened = false;
  #count = 0;
  #isWon = false;

  /** @param settled see `Timeline` */
  constructor(
    private readonly puzzle: Game,
    hasRule: boolean,
    settled?: () => Promise<void>,
  ) {
    super(scriptOf(puzzle, hasRule), settled);
    this.links.holds = (sent, arrive) => this.#sent.push({ ...sent, arrive });
  }

  get board(): Board {
    const messages = this.#mailbox.messages.map((held) => {
      const { id, from, to, label } = held;
      return { id, from, to, label, move: this.#mailbox.moveOf(held) };
    });
    return {
      turns: [...this.#turns],
      count: this.#count,
      isWon: this.#isWon,
      possible: [...this.#plays().keys()],
      messages,
      calls: structuredClone(this.clients.calls),
    };
  }

  override async begin(): Promise<void> {
    await super.begin();
    for (const machine of this.machines) {
      machine.electionTimeoutMs = neverMs;
      machine.setElectionTimer(neverMs);
    }
    await super.runUntil(this.timeline.now + moveMs);
    this.isOver = true;
  }

  /**
   * Makes these moves, up to the first that is not possible. The first call plays the opening before them, so that a
   * page can watch it. Yields the time after each move.
   */
  async *play(moves: readonly Move[]): AsyncGenerator<number> {
    for (const move of this.#hasOpened ? [] : this.puzzle.opening) {
      const play = this.#plays().get(move);
      if (play === undefined) throw new Error(`“${move}” is not possible in the opening`);
      await play();
      yield this.timeline.now;
    }
    this.#hasOpened = true;
    for (const move of moves) {
      const sentences = await this.#plays().get(move)?.();
      if (sentences === undefined) return;
      const outcome = JSON.stringify([snapshotOf(this), this.board.messages]);
      this.#turns.push({ move, story: sentences.join(' '), outcome });
      yield this.timeline.now;
    }
  }

  // What a page can do to other clusters has no effect here.

  override async runUntil(time: number, isOver?: () => boolean): Promise<void> {
    if (!this.isOver) await super.runUntil(time, isOver);
  }

  override async answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    return onlyObserves(request) ? super.answer(request) : null;
  }

  override takeDetails(): Details {
    return { ...super.takeDetails(), messages: this.waiting, electionAt: new Map() };
  }

  protected get waiting(): Details['messages'] {
    return this.#mailbox.inFlight;
  }

  /** The sentences that say what a step has caused. */
  protected storyOf(step: Step): string[] {
    return storyOf(step);
  }

  get #hasEnded(): boolean {
    return this.#isWon || this.#count >= maxMoves;
  }

  /** Each move that is possible now. */
  #plays(): Map<Move, Play> {
    const plays = new Map<Move, Play>();
    if (this.#hasEnded) return plays;
    for (const machine of this.machines) {
      for (const action of this.#actionsOf(machine)) {
        plays.set(`${action} ${machine.id}`, () => this.#act(action, machine));
      }
    }
    for (const held of this.#mailbox.messages) {
      const move = this.#mailbox.moveOf(held);
      plays.set(move, () => this.#take(held, 'deliver'));
      plays.set(`drop ${move}`, () => this.#take(held, 'drop'));
      if (this.puzzle.hasCopies) plays.set(`copy ${move}`, () => this.#take(held, 'copy'));
      plays.set('all', () => this.#deliverAll());
    }
    return plays;
  }

  #actionsOf({ id, isUp }: Machine): NodeAction[] {
    if (this.#hasOpened && this.puzzle.opening.includes(`crash ${id}`)) return [];
    const leads = this.status(id)?.role === 'leader';
    const actions: NodeAction[] = isUp ? ['crash', leads ? 'heartbeat' : 'timer'] : ['restart'];
    if (leads) actions.push('read');
    if (leads && this.clients.canWrite) actions.push('write');
    return actions.filter((action) => !this.#hasOpened || this.puzzle.actions.includes(action));
  }

  #act(action: NodeAction, machine: Machine): Promise<string[]> {
    const { id } = machine;
    return this.#step({ action, node: id }, () => {
      if (action === 'timer') machine.setElectionTimer(0);
      else if (action === 'write') this.clients.write(id);
      else if (action === 'read') this.clients.read(id);
      else if (action === 'restart') void machine.start();
      else if (action === 'crash') {
        machine.kill();
        this.#mailbox.remove(({ from, to }) => from === id || to === id);
      }
    });
  }

  #take(held: HeldMessage, action: 'deliver' | 'copy' | 'drop'): Promise<string[]> {
    if (action !== 'copy') this.#mailbox.remove((other) => other === held);
    return this.#step({ action, ...held }, () => action !== 'drop' && held.arrive());
  }

  async #deliverAll(): Promise<string[]> {
    const sentences = [];
    for (const held of this.#mailbox.messages) {
      if (!this.#hasEnded) sentences.push(...(await this.#take(held, 'deliver')));
    }
    return sentences;
  }

  /** Does one thing, lets the nodes react, and judges the result. */
  async #step(cause: Cause, act: () => unknown): Promise<string[]> {
    const before = snapshotOf(this);
    this.events.length = 0;
    this.#sent = [];
    act();
    await super.runUntil(this.timeline.now + moveMs);
    this.clients.update();
    const after = snapshotOf(this);
    const sent = withoutRoutine(this.#sent, cause, before);
    for (const one of sent) this.#mailbox.add({ ...one, label: labelOf(one, after) });
    if (this.#hasOpened) {
      this.#count++;
      this.#isWon = this.puzzle.isWon(this);
    }
    return this.storyOf({ cause, before, after, events: this.events, sent });
  }
}

/** The network loses what would bury the other messages: notices of a commit, and heartbeats that the move did not ask for. */
function withoutRoutine<T extends SentMessage>(sent: T[], cause: Cause, before: Snapshot): T[] {
  const asking = cause.action === 'heartbeat' || cause.action === 'read' ? cause.node : null;
  const heartbeats = sent.filter(
    ({ from, message }) => from === asking && message.type === 'heartbeat',
  );
  return sent.filter((one) => {
    const { from, to, message } = one;
    // A leader may send more than one round in a move.
    if (message.type === 'heartbeat') return one === heartbeats.find((first) => first.to === to);
    if (message.type !== 'append-request' || message.entries.length > 0) return true;
    return message.commit <= (before.nodes[from]?.commitIndex ?? 0);
  });
}
