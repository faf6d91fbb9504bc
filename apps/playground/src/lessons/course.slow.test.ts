import { assert, describe, expect, test } from 'vitest';
import type { NodeEvent } from '../cluster/simulation.js';
import { campaigns, leads, logsAgree, succeeded } from '../scripts/conditions.js';
import {
  call,
  commit,
  crash,
  heal,
  loseEntriesTo,
  restart,
  timers,
  until,
  wait,
} from '../scripts/moves.js';
import {
  ScriptedSimulation,
  type Script,
  type ScriptStep,
} from '../scripts/scripted-simulation.js';
import { catalogue, course, partsOf } from './catalogue.js';
import { rules } from './figure-2.js';

/** More than any step after the first one needs. */
const stepMs = 2_500;

interface Case {
  /** The step that the lesson is about. */
  readonly step: number;
  readonly check: (cluster: ScriptedSimulation) => void;
  /** Moves that come too early if they are done before the step `before`, which by default is the decisive one. */
  readonly tooEarly: ScriptStep['moves'];
  readonly before?: number;
}

const sees =
  (...events: Partial<NodeEvent>[]) =>
  (cluster: ScriptedSimulation) => {
    for (const event of events) {
      expect(cluster.eventsOfStep).toContainEqual(expect.objectContaining(event));
    }
  };

/** The terms in each log; empty for a node that is down. */
const terms = (cluster: ScriptedSimulation) =>
  cluster.machines.map(({ id }) =>
    cluster
      .log(id)
      .map(({ term }) => term)
      .join(''),
  );

const cases: Record<string, Case> = {
  'one-node': {
    step: 1,
    check: ({ replies }) => expect(replies.get('read')?.ok).toBe(false),
    tooEarly: [crash('n1')],
    before: 0,
  },
  'three-nodes': {
    step: 2,
    check: ({ replies }) => expect(replies.get('read')).toEqual({ ok: true, text: 'red' }),
    tooEarly: [crash('n3')],
  },
  'the-consistency-check': {
    step: 4,
    check: (cluster) => expect(terms(cluster)).toEqual(Array(7).fill('11144556668')),
    tooEarly: [timers({ n1: 990, n5: 520 })],
    before: 1,
  },
  'elect-a-leader': {
    step: 4,
    check: sees({ type: 'election-won', node: 'n4', term: 3, tally: 3 }),
    tooEarly: [timers({ n4: 900 }), until(campaigns('n5', 3))],
    before: 3,
  },
  'commit-a-write': {
    step: 2,
    check: (cluster) => {
      expect(terms(cluster)).toEqual(['122', '122', '12']);
      expect(cluster.replies.get('red')?.ok).toBe(true);
    },
    tooEarly: [until(logsAgree)],
  },
  'without-a-majority': {
    step: 1,
    check: sees({ type: 'stepped-down', node: 'n1', reason: 'lost-quorum' }),
    tooEarly: [restart('n2')],
  },
  'the-leader-fails': {
    step: 2,
    check: (cluster) =>
      expect(cluster.status('n2')).toMatchObject({ role: 'leader', commitIndex: 4 }),
    tooEarly: [until(logsAgree)],
    before: 1,
  },
  'why-nothing-is-lost': {
    step: 3,
    check: sees({ type: 'vote-cast', node: 'n2', candidate: 'n3', refusal: 'log-behind' }),
    tooEarly: [restart('n3'), commit('n1', 'red'), until(logsAgree), crash('n3')],
    before: 1,
  },
  'cut-off': {
    step: 2,
    check: sees({ type: 'stepped-down', node: 'n1', reason: 'higher-term' }),
    tooEarly: [wait(1_000)],
  },
  'an-entry-is-removed': {
    step: 3,
    check: sees({ type: 'log-truncated', node: 'n1', from: 3 }),
    tooEarly: [heal],
    before: 2,
  },
  'an-entry-of-an-old-term': {
    step: 3,
    check: (cluster) => expect(terms(cluster)).toEqual(Array(5).fill('1235')),
    tooEarly: [loseEntriesTo('n4'), wait(300)],
  },
  'figure-8-other-ending': {
    step: 2,
    check: sees(
      { type: 'vote-cast', node: 'n2', term: 5, refusal: 'log-behind' },
      { type: 'vote-cast', node: 'n3', term: 5, refusal: 'log-behind' },
    ),
    tooEarly: [crash('n1')],
    before: 1,
  },
  'two-of-four': {
    step: 1,
    check: sees(
      { type: 'vote-received', node: 'n2', tally: 2, votesNeeded: 3 },
      { type: 'vote-received', node: 'n3', tally: 2, votesNeeded: 3 },
    ),
    tooEarly: [heal],
  },
  'replace-two-nodes': {
    step: 2,
    check: (cluster) => {
      expect(terms(cluster)).toEqual(['12222', '1222', '1222', '12222', '12222']);
      expect(cluster.status('n1')?.configurationCommitted).toBe(false);
    },
    tooEarly: [wait(30)],
  },
  'split-vote': {
    step: 1,
    check: sees(
      { type: 'vote-cast', node: 'n2', refusal: 'already-voted' },
      { type: 'vote-cast', node: 'n3', refusal: 'already-voted' },
    ),
    tooEarly: [timers({ n3: 900 }), until(leads('n2', 3))],
  },
  'pre-vote': {
    step: 1,
    check: sees({ type: 'election-started', node: 'n3', preVote: true }),
    tooEarly: [heal],
  },
  snapshot: {
    step: 2,
    check: sees({ type: 'snapshot-installed', node: 'n3', index: 5 }),
    tooEarly: [restart('n3'), until(logsAgree)],
    before: 1,
  },
  'stale-read': {
    step: 2,
    check: ({ replies }) => {
      const texts = ['local', 'at n1', 'at n2'].map((name) => replies.get(name)?.text);
      expect(texts).toEqual(['red', undefined, 'blue']);
    },
    tooEarly: [heal, until(logsAgree)],
    before: 1,
  },
  'repeated-write': {
    step: 2,
    check: (cluster) => {
      expect(cluster.log('n2').filter(({ text }) => text?.includes('increment'))).toHaveLength(2);
      expect(cluster.replies.get('read')?.text).toBe('1');
    },
    tooEarly: [until(logsAgree)],
    before: 1,
  },
  'fencing-token': {
    step: 3,
    check: ({ replies }) => expect(replies.get('red')).toEqual({ ok: false, text: 'lock-lost' }),
    tooEarly: [
      call('red', 'n1', 'PUT /kv/colour?lock=colour&token=5', { body: 'red' }),
      until(succeeded('red')),
    ],
    before: 1,
  },
};

/** Yields at each stop that the script reaches. */
async function* stopsOf(script: Script): AsyncGenerator<ScriptedSimulation> {
  const cluster = new ScriptedSimulation(script);
  await cluster.begin();
  for (const step of script.steps.keys()) {
    await cluster.runUntil(step === 0 ? Infinity : cluster.timeline.now + stepMs);
    if (cluster.progress.state !== 'stopped') return;
    yield cluster;
  }
}

describe.each(course.flatMap(partsOf))('the lesson $id', (lesson) => {
  const found = cases[lesson.id];
  assert(found, 'add a case for this lesson');
  const { step, check, tooEarly, before = step } = found;

  test('reaches each stop safely, shows its decisive event, and points at what is there', async () => {
    let reached = 0;
    for await (const cluster of stopsOf(lesson)) {
      if (reached === step) check(cluster);
      expect(cluster.violations).toEqual([]);
      for (const at of lesson.steps[reached]?.pointers ?? []) {
        if (at.kind === 'message') {
          expect(cluster.links.messages).toContainEqual(
            expect.objectContaining({ from: at.from, to: at.to }),
          );
        } else if (at.kind === 'entry') {
          expect(cluster.status(at.node)?.lastIndex ?? Infinity).toBeGreaterThanOrEqual(at.index);
        }
      }
      for (const { call: name, tone } of lesson.steps[reached]?.clients ?? []) {
        if (name) expect(cluster.replies.get(name)?.ok === true, name).toBe(tone === 'good');
      }
      reached++;
    }
    expect(reached).toBe(lesson.steps.length);
  });

  test('does not reach its decisive stop if things happen in another order', async () => {
    let isReordered = false;
    const note = { act: () => void (isReordered = true) };
    const steps = lesson.steps.map((each, position) =>
      position === before ? { ...each, moves: [...tooEarly, note, ...each.moves] } : each,
    );
    for await (const { progress } of stopsOf({ ...lesson, steps })) {
      expect(progress.step).toBeLessThan(step);
    }
    expect(isReordered).toBe(true);
  });
});

test('figure 8 has the logs of the paper in (a), (b) and (c), after one more first entry', async () => {
  const lesson = course.find(({ id }) => id === 'an-entry-of-an-old-term');
  assert(lesson);
  const logs = [];
  for await (const cluster of stopsOf(lesson)) logs.push(terms(cluster));
  expect(logs.slice(0, 3)).toEqual([
    ['122', '122', '12', '12', '12'],
    ['', '122', '12', '12', '123'],
    ['1224', '122', '122', '12', ''],
  ]);
});

test('each stop shows the timers and logs that it points at', () => {
  const needs = { timer: 'timers', entry: 'logs', node: null, message: null };
  for (const lesson of catalogue) {
    for (const { pointers, shows = lesson.shows } of lesson.steps) {
      const needed = pointers.flatMap(({ kind }) => needs[kind] ?? []);
      expect(shows, lesson.id).toEqual(expect.arrayContaining(needed));
    }
  }
});

test('each lesson has an address of its own, and each question one right answer', () => {
  expect(new Set(catalogue.map(({ id }) => id)).size).toBe(catalogue.length);
  for (const {
    steps: [, ...steps],
  } of catalogue) {
    for (const { answers, right } of steps.filter((step) => 'answers' in step)) {
      expect(answers.filter((answer) => answer === right)).toHaveLength(1);
    }
  }
});

test('neither the first answer each time nor the last earns the tick of a lesson', () => {
  for (const { id, steps } of course.flatMap(partsOf)) {
    const [, ...later] = steps;
    const questions = later.filter((step) => 'answers' in step);
    for (const position of [0, -1]) {
      const wrong = questions.filter(({ answers, right }) => answers.at(position) !== right);
      expect.soft(wrong, `${id}, answer ${position}`).not.toEqual([]);
    }
  }
});

test('each rule of figure 2 links to a lesson of the course', () => {
  const linked = Object.values(rules).flatMap((byLesson) => Object.keys(byLesson));
  expect(course.map(({ id }) => id)).toEqual(expect.arrayContaining(linked));
});

test('the course introduces the words of the dashboard', () => {
  const texts = course.flatMap(({ steps, remember }) => [
    ...steps.map(({ seen }) => seen),
    remember,
  ]);
  for (const word of ['*quorum*', '*commit index*', '*state machine*']) {
    expect(texts.join()).toContain(word);
  }
});
