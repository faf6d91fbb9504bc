import { lessonOf } from '../break-raft/broken-rule.js';
import { brokenRules } from '../break-raft/broken-rules.js';
import { anEntryIsRemoved } from './course/an-entry-is-removed.js';
import { commitAWrite } from './course/commit-a-write.js';
import { cutOff } from './course/cut-off.js';
import { electALeader } from './course/elect-a-leader.js';
import { fencingToken } from './course/fencing-token.js';
import { figure7 } from './course/figure-7.js';
import { figure8 } from './course/figure-8.js';
import { oneNode } from './course/one-node.js';
import { preVote } from './course/pre-vote.js';
import { repeatedWrite } from './course/repeated-write.js';
import { replaceTwoNodes } from './course/replace-two-nodes.js';
import { snapshot } from './course/snapshot.js';
import { splitVote } from './course/split-vote.js';
import { staleRead } from './course/stale-read.js';
import { theLeaderFails } from './course/the-leader-fails.js';
import { twoOfFour } from './course/two-of-four.js';
import { whyNothingIsLost } from './course/why-nothing-is-lost.js';
import { withoutAMajority } from './course/without-a-majority.js';
import type { Lesson } from './lesson.js';

/** The numbered lessons under their headings, in the order in which a visitor should follow them. */
export const chapters: Readonly<Record<string, readonly Lesson[]>> = {
  Elections: [oneNode, electALeader, splitVote],
  'Replication and failover': [commitAWrite, withoutAMajority, theLeaderFails, whyNothingIsLost],
  'Partitions and conflicts': [cutOff, twoOfFour, anEntryIsRemoved, figure7, figure8],
  'Raft in practice': [replaceTwoNodes, preVote, snapshot, staleRead, repeatedWrite, fencingToken],
};

export const course: readonly Lesson[] = Object.values(chapters).flat();

/** Everything that has an address. */
export const catalogue: readonly Lesson[] = [...course, ...brokenRules.map(lessonOf)].flatMap(
  partsOf,
);

export function findLesson(id: string | null): Lesson | undefined {
  return catalogue.find((lesson) => lesson.id === id);
}

/** A lesson and its sequels. */
export function partsOf(lesson: Lesson): Lesson[] {
  return lesson.sequel === undefined ? [lesson] : [lesson, ...partsOf(lesson.sequel)];
}

/** The position in the course, from 1, which a sequel shares with its lesson; null outside of the course. */
export function numberOf(lesson: Lesson): number | null {
  const position = course.findIndex((first) => partsOf(first).includes(lesson));
  return position === -1 ? null : position + 1;
}

export function lessonBefore(lesson: Lesson): Lesson | undefined {
  return catalogue.find((other) => lessonAfter(other) === lesson);
}

export function lessonAfter(lesson: Lesson): Lesson | undefined {
  const number = numberOf(lesson);
  return lesson.sequel ?? (number === null ? undefined : course[number]);
}
