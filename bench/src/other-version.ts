import { cp, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { releasedCheckout, root } from '@quorate/test-kit';

/**
 * Copies the built package of another version into `dir`, and returns its folder. There, its
 * add-ons load the same BullMQ and socket.io as the benchmark does.
 * @param source a checkout after `npm run prepare`, or `previous` for the previous release
 */
export async function installOtherVersion(source: string, dir: string): Promise<string> {
  const checkout = source === 'previous' ? await releasedCheckout() : source;
  const folder = join(dir, 'other-version');
  for (const name of ['package.json', 'built']) {
    await cp(join(checkout, name), join(folder, name), { recursive: true });
  }
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}

/** The exports of these entries of the other version, or `own` without another version. */
export async function entriesOf<Exports extends object>(
  checkout: string | undefined,
  entries: readonly string[],
  own: Exports,
): Promise<Exports> {
  if (checkout === undefined) return own;
  const load = (entry: string) =>
    import(pathToFileURL(join(checkout, 'built', `${entry}.js`)).href) as Promise<object>;
  return Object.assign({}, ...(await Promise.all(entries.map(load)))) as Exports;
}
