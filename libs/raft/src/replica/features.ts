import type { Configuration } from '../core/configuration.js';
import { CannotApplyError } from '../errors.js';
import type { RaftExtensions } from './state-machine.js';

/** A program, or a configuration. */
export type WithFeatures = Pick<Configuration, 'features'>;

/** Typed state logs what its actions have changed. */
export const changesFeature = 'typed-changes';

/** Version 0.1 of typed state logged calls, so every member needed every action. */
export function actionFeature(action: string): string {
  return `action:${action}`;
}

/** The features that `wanted` has, and `given` lacks. `changesFeature` replaces the features of actions, so that a release can remove an action. */
export function lacking(
  { features: wanted = [] }: WithFeatures,
  { features: given = [] }: WithFeatures,
): readonly string[] {
  const isReplaced = (name: string) =>
    name.startsWith(actionFeature('')) && given.includes(changesFeature);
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

/** Members of 0.1 do not know that `changesFeature` replaces the features of actions, so their advice to upgrade misleads. */
export function adviceBesideOldCalls(program: WithFeatures, cluster: WithFeatures): string | null {
  const { features = [] } = cluster;
  if (!lacking(program, cluster).includes(changesFeature)) return null;
  if (features.every((name) => program.features?.includes(name))) return null;
  return (
    'Members of Quorate 0.1 accept only a replica of replicate() or RaftModule.forRoot({ state }) with all their actions. ' +
    'First upgrade Quorate on all replicas, in a release that changes nothing else. Use formerState in the next release.'
  );
}

/** @throws CannotApplyError */
export function mustSupport(who: string, program: WithFeatures, cluster: WithFeatures): void {
  const reason = whyTooOld(who, program, cluster);
  if (reason !== null) throw new CannotApplyError(`${reason}.`);
}
