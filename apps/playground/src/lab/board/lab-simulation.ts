import { recordedCores, type Replay, replay } from '../checker/replay.js';
import { Run } from '../checker/run.js';
import { startTime } from '../../protocol.js';
import type { Board } from '../../puzzles/board.js';
import { everything, type Game } from '../../puzzles/puzzle.js';
import { PuzzleSimulation } from '../../puzzles/puzzle-simulation.js';
import { snapshotOf, type Step } from '../../puzzles/story.js';
import { factsOf } from './facts.js';
import type { DeletedEntry, Playback, RunStep } from './playback.js';

function gameOf(run: Run | undefined): Game {
  const game = { nodes: 3, opening: [], actions: everything, hasCopies: true, isWon: () => false };
  if (run === undefined) return game;
  const logs = Object.fromEntries(run.logs.map((terms, at) => [`n${at + 1}`, terms]));
  return { ...game, nodes: run.logs.length, logs, batchSize: run.batchSize };
}

/** Plays a run of the lab on whole nodes. Their cores give the recorded answers, so no code of a student runs here. */
export class LabSimulation extends PuzzleSimulation {
  /** The run, and what it does on bare cores, which know the calls and the damage. */
  readonly #expected: (Replay & { run: Run }) | undefined;
  #playback: Playback | undefined;
  /** The step in which each message was sent. */
  readonly #sentIn = new Map<object, number>();
  /** For each link, the latest such step among its delivered messages. */
  readonly #latestDelivered = new Map<string, number>();
  /** Every entry that each node has stored so far. */
  readonly #stored = new Map<string, DeletedEntry>();

  /**
   * @param data a run from a link or from a student's code, so it may be anything
   * @param settled see `Timeline`
   */
  constructor(data: unknown, settled?: () => Promise<void>) {
    const run = Run.safeParse(data).data;
    const replayed = run && replay(run);
    const expected = run && replayed ? { ...replayed, run } : undefined;
    super(gameOf(expected?.run), true, settled);
    this.#expected = expected;
    if (expected) this.createCore = recordedCores(expected.run);
    else this.#playback = 'unplayable';
  }

  override get board(): Board {
    return { ...super.board, playback: this.#playback };
  }

  /** Plays the whole run, once. */
  override async *play(): AsyncGenerator<number> {
    const expected = this.#expected;
    if (this.#playback || !expected) return;
    const { run, damage } = expected;
    const entries = run.batchSize === 1 ? '1 entry' : `${run.batchSize} entries`;
    const limit = run.batchSize < 64 ? ` A message carries at most ${entries}.` : '';
    const steps = [
      this.#stepNow(`The nodes start as followers, with these logs on their disks.${limit}`, []),
    ];
    yield this.timeline.now;
    const calls = expected.calls.map((call, at) => ({
      ...call,
      position: at,
      isHarmful: at === expected.harmfulCall,
    }));
    for await (const now of super.play(run.moves)) {
      const { turns } = this.board;
      const move = turns.length - 1;
      const notice =
        move === run.reliableFrom ? 'From here on, no node fails, and every message arrives. ' : '';
      const ofMove = calls.filter((call) => call.move === move);
      steps.push(this.#stepNow(`${notice}${turns[move]?.story}`, ofMove));
      yield now;
    }
    const isComplete = steps.length > run.moves.length && this.#endsLike(expected);
    this.#playback = isComplete ? { steps, damage } : 'unplayable';
  }

  protected override storyOf(step: Step): string[] {
    for (const { message } of step.sent) this.#sentIn.set(message, this.board.count);
    return factsOf(step).toSpliced(1, 0, ...this.#ageOf(step));
  }

  /** Says when a message was sent, if it was overtaken or is a copy. */
  #ageOf({ cause }: Step): string[] {
    if (!('message' in cause)) return [];
    const link = `${cause.from}>${cause.to}`;
    const sentIn = this.#sentIn.get(cause.message) ?? 0;
    const latest = this.#latestDelivered.get(link) ?? 0;
    this.#latestDelivered.set(link, Math.max(latest, sentIn));
    const sent = `${cause.from} sent it in step ${sentIn}`;
    if (sentIn < latest) return [`It is old: ${sent}, and a later message has overtaken it.`];
    return sentIn === latest || cause.action === 'copy' ? [`${sent}.`] : [];
  }

  #stepNow(story: string, calls: RunStep['calls']): RunStep {
    const { nodes } = snapshotOf(this);
    for (const [node, { log }] of Object.entries(nodes)) {
      for (const [at, entry] of log.entries()) {
        this.#stored.set(`${node}/${at}/${entry.term}`, { ...entry, node, index: at + 1 });
      }
    }
    const deleted = [...this.#stored.values()].filter(
      ({ node, index, term }) => nodes[node] && nodes[node].log[index - 1]?.term !== term,
    );
    return { at: startTime + this.timeline.now, story, waiting: this.waiting, calls, deleted };
  }

  /** Otherwise the page would name a damage that its picture does not show. */
  #endsLike({ nodes }: Replay): boolean {
    return this.machines.every(({ id }, position) => {
      const [status, bare] = [this.status(id), nodes[position]];
      if (!status || !bare) return !status && !bare;
      const fields = ['role', 'term', 'votedFor', 'commitIndex'] as const;
      const terms = this.log(id).map(({ term }) => term);
      return (
        fields.every((field) => status[field] === bare[field]) && terms.join() === bare.log.join()
      );
    });
  }
}
