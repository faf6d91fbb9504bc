import { fc, test, runs } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import type { NewCommand } from '../../core/entry.js';
import type { Input } from '../../core/input.js';
import type { Refusal } from '../../core/message.js';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import { Proposal } from './call.js';
import { Proposals } from './proposals.js';

type Ask = Extract<Input, { type: 'propose' }>;

/** Proposals whose requests wait until the test answers them. */
class World {
  leader: string | null = 'n1';
  reachable = true;
  readonly asked: (Ask & { readonly leader: string | null })[] = [];
  readonly refused: string[] = [];
  readonly proposals: Proposal<void>[] = [];
  readonly tuning = { timing: defaultTiming, limits: { ...defaultLimits, maxAppendBytes: 30 } };
  readonly line = new Proposals<void>(this, {
    newId: () => this.asked.length,
    flushSoon: () => undefined,
    failAfter: () => expect.unreachable('These proposals are in no chain.'),
    refuseForGood: (proposal) => {
      proposal.open = false;
      this.refused.push(nameOf((proposal as Proposal<void>).command));
    },
  });

  get leaderId(): string | null {
    return this.leader;
  }

  get isLeaderReachable(): boolean {
    return this.leader !== null && this.reachable;
  }

  get isLeaderCutOff(): boolean {
    return this.leader !== null && !this.reachable;
  }

  step(input: Input): void {
    this.asked.push({ ...(input as Ask), leader: this.leader });
  }

  /** Proposes a command that contains its own number. */
  propose(forward = true, repeatable = false): void {
    const data = Buffer.from(`${this.proposals.length}`.padStart(4));
    const command = { type: repeatable ? 'session' : 'command', data } as const;
    const terms = { timeoutMs: 5000, deadline: 5000, forward, signal: undefined };
    const settle = { resolve: () => undefined, reject: () => undefined };
    const proposal = new Proposal<void>(command, terms, settle, { repeatable });
    this.proposals.push(proposal);
    this.line.add(proposal);
    this.line.flush();
  }

  /** The names of all commands that were sent to the core, one list for each request. */
  get handed(): readonly (readonly string[])[] {
    return this.asked.map(({ commands }) => commands.map(nameOf));
  }

  refuse(id: number, refusal: Refusal = 'leadership-lost'): void {
    for (const proposal of this.line.answered(id)) {
      proposal.outcome = 'not-applied';
      if (!proposal.open) continue;
      if (!this.line.putBack(proposal, refusal)) this.refused.push(nameOf(proposal.command));
    }
  }

  take(id: number): void {
    for (const proposal of this.line.appended(id)) proposal.open = false;
  }
}

function nameOf({ data }: NewCommand): string {
  return Buffer.from(data).toString().trim();
}

describe('Proposals', () => {
  test('holds new proposals back while a refused one waits, then sends them together', () => {
    const world = new World();
    world.propose();
    world.refuse(0, 'transfer-in-progress');
    world.propose();
    expect(world.handed).toEqual([['0']]);
    world.line.retry();
    expect(world.handed).toEqual([['0'], ['0', '1']]);
  });

  test('repeats refused proposals from the first one on, when all later ones are answered', () => {
    const world = new World();
    for (let i = 0; i < 3; i++) world.propose();
    world.refuse(0);
    world.line.retry();
    world.refuse(2);
    world.line.retry();
    expect(world.handed).toHaveLength(3);
    world.refuse(1);
    world.line.retry();
    expect(world.handed.at(-1)).toEqual(['0', '1', '2']);
  });

  test('refuses a proposal for good when a later one was accepted after its refusal', () => {
    const world = new World();
    world.propose();
    world.propose();
    world.refuse(0);
    world.take(1);
    expect(world.refused).toEqual(['0']);
  });

  test('refuses a proposal for good when a later one was accepted before its refusal', () => {
    const world = new World();
    world.propose();
    world.propose();
    world.take(1);
    world.refuse(0);
    expect(world.refused).toEqual(['0']);
  });

  test('refuses a proposal for good when it is unknown whether a later one was accepted', () => {
    const lost = new World();
    for (let i = 0; i < 2; i++) lost.propose();
    lost.refuse(0);
    expect(lost.line.lost('n1')).toHaveLength(1);
    expect(lost.refused).toEqual(['0']);

    const forgotten = new World();
    for (let i = 0; i < 2; i++) forgotten.propose();
    forgotten.refuse(0);
    forgotten.proposals[1]!.open = false;
    forgotten.line.tidy(0);
    expect(forgotten.refused).toEqual(['0']);
  });

  test('does not wait for answers of a former leader', () => {
    const world = new World();
    world.propose();
    world.propose();
    world.refuse(0);
    world.leader = 'n3';
    world.propose();
    world.line.retry();
    expect(world.refused).toEqual(['0']);
    expect(world.handed.at(-1)).toEqual(['2']);
  });

  test('moves a repeatable proposal to the end when a later one was accepted', () => {
    const world = new World();
    world.propose(true, true);
    world.propose();
    world.refuse(0);
    world.take(1);
    world.line.retry();
    expect(world.refused).toEqual([]);
    expect(world.handed).toEqual([['0'], ['1'], ['0']]);

    world.propose();
    world.take(3);
    world.refuse(2);
    world.propose();
    world.line.retry();
    expect(world.refused).toEqual([]);
    expect(world.handed.slice(4)).toEqual([['0'], ['3']]);
  });

  test('returns only the repeatable proposals that a former leader has not answered', () => {
    const world = new World();
    world.propose();
    world.propose(true, true);
    world.propose(true, true);
    world.leader = 'n3';
    world.propose(true, true);
    const abandoned = world.line.abandoned('n3');
    expect(abandoned.map(({ command }) => nameOf(command))).toEqual(['1', '2']);
    expect(world.line.abandoned('n3')).toEqual([]);
    expect(world.line.lost('n1')).toHaveLength(1);
  });

  test('keeps the order of proposals that may be forwarded and those that may not', () => {
    const world = new World();
    world.propose();
    world.refuse(0);
    world.propose(false);
    world.propose();
    world.line.retry();
    expect(world.handed.slice(1)).toEqual([['0'], ['1'], ['2']]);
  });

  test('refuses a proposal that may not be forwarded at once if no leader can be reached', () => {
    const world = new World();
    world.reachable = false;
    world.propose();
    world.propose(false);
    expect(world.refused).toEqual(['1']);
    expect(world.handed).toEqual([]);
  });

  const happenings = fc.array(
    fc.record({
      what: fc.constantFrom(
        ...(['propose', 'propose', 'serve', 'serve', 'answer', 'answer', 'retry'] as const),
        ...(['elect', 'unwilling', 'willing', 'cut', 'expire'] as const),
      ),
      which: fc.nat({ max: 1 }),
    }),
    { minLength: 20, maxLength: 80 },
  );

  /**
   * Two nodes that take turns as the leader. A node accepts a request if it leads the term for which the request
   * was sent, and is willing. Requests arrive in the order in which they were sent; answers may be late.
   */
  test.prop([happenings], { numRuns: runs(600) })(
    'keeps commands in the log in the order of their calls, whatever the leaders do',
    (all) => {
      const ids = ['n1', 'n2'] as const;
      const world = new World();
      const log: number[] = [];
      const termOf = new Map<number, number>();
      let answers: { readonly leader: string; readonly id: number; readonly taken: boolean }[] = [];
      let sent: typeof world.asked = [];
      let seen = 0;
      let term = 1;
      let willing = true;
      for (const { what, which } of all) {
        if (what === 'propose') world.propose();
        else if (what === 'elect') {
          world.leader = ids[which]!;
          term++;
        } else if (what === 'unwilling' || what === 'willing') willing = what === 'willing';
        else if (what === 'retry') world.line.retry();
        else if (what === 'expire') {
          const waiting = world.proposals.filter(({ open }) => open);
          for (const proposal of waiting.slice(which, which + 1)) proposal.open = false;
          world.line.tidy(0);
        } else if (what === 'cut') {
          const peer = ids[which]!;
          sent = sent.filter(({ leader }) => leader !== peer);
          answers = answers.filter(({ leader }) => leader !== peer);
          for (const proposal of world.line.lost(peer)) proposal.open = false;
        } else if (what === 'serve') {
          const next = sent.findIndex(({ leader }) => leader === ids[which]);
          const [request] = next === -1 ? [] : sent.splice(next, 1);
          if (request === undefined) continue;
          const leads = request.leader === world.leader && termOf.get(request.id) === term;
          const taken = leads && willing;
          if (taken) log.push(...request.commands.map((command) => Number(nameOf(command))));
          answers.push({ leader: ids[which]!, id: request.id, taken });
        } else {
          const next = answers.findIndex(({ leader }) => leader === ids[which]);
          const [answer] = next === -1 ? [] : answers.splice(next, 1);
          if (answer?.taken === true) world.take(answer.id);
          else if (answer !== undefined) world.refuse(answer.id);
        }
        for (; seen < world.asked.length; seen++) {
          const request = world.asked[seen]!;
          termOf.set(request.id, term);
          sent.push(request);
        }
        expect(log).toEqual([...new Set(log)].sort((a, b) => a - b));
      }
    },
  );
});
