import { join } from 'node:path';
import { releasedCheckout } from '../index.mjs';

/** The node of the previous release, for `NodeProcess.program`. Await it outside a test, because the first call builds it. */
export async function olderProgram(): Promise<string> {
  return join(await releasedCheckout(), 'apps/node/dist/main.js');
}
