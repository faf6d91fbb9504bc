import { join } from 'node:path';
import { releasedCheckout } from '../index.mjs';

/** The path of a release's node. */
export async function olderProgram(commit: string): Promise<string> {
  return join(await releasedCheckout(commit), 'apps/node/dist/main.js');
}
