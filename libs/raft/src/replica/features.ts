import type { Configuration } from '../core/configuration.js';
import { CannotApplyError } from '../errors.js';
import type { RaftExtensions } from './state-machine.js';

/** A program, or a configuration. */
export type WithFeatures = Pick<Configuration, 'features'>;

/** Typed state logs what its actions have changed. */
export const changesFeature = 'typed-changes';

/** A cluster whose typed state began as a call log has a feature for each action. */
export function isActionFeature(name: string): boolean {
  return name.startsWith('action:');
}

/** The features that `wanted` has, and `given` lacks. `changesFeature` replaces the features of actions, which no program lists. */
export function lacking(
  { features: wanted = [] }: WithFeatures,
  { features: given = [] }: WithFeatures,
): readonly string[] {
  const isReplaced = (name: string) => isActionFeature(name) && given.includes(changesFeature);
  return wanted.filter((name) => !given.includes(name) && !isReplaced(name));
}

/** The features among `names` that the applied state allows. */
export function notPostponed(
  extensions: Pick<RaftExtensions, 'postpones'>,
  names: readonly string[] = [],
): readonly string[] {
  return names.filter((name) => extensions.postpones?.(name) !== true);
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
