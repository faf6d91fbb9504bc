import { existsSync, lstatSync } from 'node:fs';
import { basename } from 'node:path';
import { isExternal, mayBeExternalKey } from './authority.js';
import { Draft } from './draft.js';

// A certificate is external if the user's own CA has issued it. `init` could not make such files again.

export function tlsFilesOf(id: string) {
  return [`${id}/${id}.pem`, `${id}/${id}.key`, `${id}/ca.pem`] as const;
}

/** Judges the files from before this run, which may replace both of them. */
export function hadExternalCertificate(dir: string, id: string): boolean {
  const stored = new Draft(dir);
  return isExternal(stored.find(`${id}/${id}.pem`) ?? '', stored.find('ca.key') ?? '');
}

/**
 * Copies a node's TLS files if they may be the user's. Call it before they are replaced or deleted.
 * @returns warnings
 */
export function backUpExternalFiles(draft: Draft, id: string): string[] {
  const [cert = '', key = ''] = tlsFilesOf(id).map((name) => draft.find(name) ?? '');
  const isNeeded = hadExternalCertificate(draft.dir, id) || mayBeExternalKey(cert, key);
  return isNeeded ? [backUp(draft, id, tlsFilesOf(id))] : [];
}

/** @returns a warning that names the new folder */
export function backUp(draft: Draft, owner: string, names: readonly string[]): string {
  let number = 1;
  const folder = () => `.old-certificates/${owner}-${number}`;
  while (existsSync(draft.pathOf(folder()))) number++;
  const present = names.filter((name) => draft.find(name) !== null);
  for (const name of present) draft.write(`${folder()}/${basename(name)}`, draft.read(name));
  // A write would follow the link, to a file that other services may use.
  for (const name of present) {
    if (lstatSync(draft.pathOf(name)).isSymbolicLink()) draft.remove(name);
  }
  return `${folder()} has a copy of the previous ${present.join(', ')}.`;
}
