import { cpSync, symlinkSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { afterAll } from 'vitest';
import { releasedCheckout, root, temporaryFolder } from './index.mjs';

/** The exports of these entries of the previous release. It loads a copy beside our node_modules, in which an add-on finds its library. */
export async function releasedEntries<Exports>(entries: string[]): Promise<Exports> {
  const checkout = await releasedCheckout();
  const folder = temporaryFolder(afterAll);
  for (const name of ['package.json', 'built']) {
    cpSync(join(checkout, name), join(folder, name), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  const load = createRequire(join(folder, 'package.json'));
  return Object.assign({}, ...entries.map((entry) => load(entry) as object)) as Exports;
}
