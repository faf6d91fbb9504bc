import { prepare } from './prepare.mjs';
import { runChecks } from './run-checks.mjs';
import { refuseWindows } from './windows.mjs';

/** Installs and builds, and then runs the checks. Returns the exit code. */
export async function runSuite(steps) {
  refuseWindows();
  await prepare();
  return runChecks(steps);
}
