import { existsSync } from 'node:fs';
import { build } from './build.mjs';

/** A test runner's global setup. It does not rebuild, which would delay each test of a changed file. */
export default async function firstBuild() {
  if (!existsSync(new URL('../../apps/cli/dist', import.meta.url))) await build();
}
