// A student's work in this browser. Where storage is forbidden or full, it lasts until the page is closed.
import * as z from 'zod/mini';
import { isFinished } from '../lessons/finished.js';
import { Run } from './checker/run.js';
import type { Exercise, Rule } from './exercises/exercise.js';
import type { Verdict } from './sandbox/outcome.js';

const maxEarlierRuns = 5;
const unsaved = new Map<string, string>();

function load(name: string): string | null {
  try {
    return unsaved.get(name) ?? localStorage.getItem(`quorate.lab.${name}`);
  } catch {
    return null;
  }
}

function save(name: string, text: string): boolean {
  try {
    localStorage.setItem(`quorate.lab.${name}`, text);
    unsaved.delete(name);
    return true;
  } catch {
    unsaved.set(name, text);
    return false;
  }
}

/** @param copy the id of an edited link; null for the student's own code */
const codeName = ({ id }: Rule, copy: string | null) =>
  copy === null ? `code.${id}` : `copy.${copy}.${id}`;

export const hasCopy = (rule: Rule, copy: string): boolean => load(codeName(rule, copy)) !== null;

/** The copies that edits of a link have made, the oldest first. */
export const loadCopies = (linkId: string): string[] => load(`copies.${linkId}`)?.split(' ') ?? [];

export const addCopy = (linkId: string, copy: string): boolean =>
  save(`copies.${linkId}`, [...loadCopies(linkId), copy].join(' '));

export const loadCode = (rule: Rule, copy: string | null): string =>
  load(codeName(rule, copy)) ?? rule.start;

/** @returns whether the browser keeps the code */
export const saveCode = (rule: Rule, copy: string | null, code: string): boolean =>
  save(codeName(rule, copy), code);

/** The verdict of the latest check. The first format of this entry says only that the exercise is finished. */
export const loadVerdict = ({ id }: Exercise): string | null =>
  load(`verdict.${id}`) ?? (isFinished(`lab.${id}`) ? 'agrees' : null);

export const saveVerdict = ({ id }: Exercise, verdict: Verdict): boolean =>
  save(`verdict.${id}`, verdict);

/** The latest failing runs, the newest first. */
export function loadRuns({ id }: Exercise): Run[] {
  try {
    return z.array(Run).parse(JSON.parse(load(`runs.${id}`) ?? '[]'));
  } catch {
    return [];
  }
}

export function saveRun(exercise: Exercise, run: Run): void {
  const others = loadRuns(exercise).filter(({ moves }) => String(moves) !== String(run.moves));
  save(`runs.${exercise.id}`, JSON.stringify([run, ...others].slice(0, maxEarlierRuns)));
}
