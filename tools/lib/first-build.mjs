import { build, wasEverBuilt } from './build.mjs';
import { exclusively } from './exclusively.mjs';

/** A test runner's global setup. It does not rebuild, which would delay each test of a changed file. */
export default async function firstBuild() {
  // Checked again, because another runner may have built while this one waited for the lock.
  if (!wasEverBuilt()) await exclusively(() => wasEverBuilt() || build());
}
