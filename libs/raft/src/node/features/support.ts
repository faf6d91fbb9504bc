import type { Configuration } from '../../core/configuration.js';
import { CannotApplyError } from '../../errors.js';

/** A program, or a configuration. */
export type WithFeatures = Pick<Configuration, 'features'>;

/** The features that `wanted` has, and `given` lacks. */
export function lacking(wanted: WithFeatures, given: WithFeatures): readonly string[] {
  return (wanted.features ?? []).filter((name) => given.features?.includes(name) !== true);
}

/** The features that all of these programs have. */
export function commonFeatures(programs: readonly WithFeatures[]): readonly string[] {
  const isCommon = (name: string) => programs.every(({ features }) => features?.includes(name));
  return programs[0]?.features?.filter(isCommon) ?? [];
}

/** Why a program cannot be a member, and what to do, without a full stop. null if it can. */
export function whyTooOld(
  who: string,
  program: WithFeatures,
  cluster: WithFeatures,
): string | null {
  const names = lacking(cluster, program);
  if (names.length === 0) return null;
  return `the cluster uses features that the program of ${who} lacks (${names.join(', ')}): upgrade ${who}`;
}

/** @throws CannotApplyError */
export function mustSupport(who: string, program: WithFeatures, cluster: WithFeatures): void {
  const reason = whyTooOld(who, program, cluster);
  if (reason !== null) throw new CannotApplyError(`${reason}.`);
}
