// The volume of a node without `RAFT_VOLUME_DIR`.
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { ConfigError } from '../parse/config-error.js';
import { rejectFaults, type Variables } from '../parse/read-variables.js';
import { hasPrefix, pathSuffix } from '../parse/unknown-variables.js';
import { defaults } from '../parse/variables.js';

/** The folders that contain the default volumes. Each volume has its node's id as its name. */
export const volumeFolders = { node: '.quorate', application: '.quorate-state' };

const holdsVolume = (dir: string) => existsSync(join(dir, 'identity.json'));

/**
 * Any unknown name may have been meant as the volume, and in a container, the default directory
 * lies outside the mount. An existing node only warns, because a downgrade leaves unknown names.
 * @returns the warnings for an existing directory
 * @throws ConfigError if the node would create the directory
 */
export function checkDefaultVolume(dir: string, variables: Variables): string[] {
  const { unknown, values, trimmed } = variables;
  const names = [...unknown.keys()].filter((name) => hasPrefix(name) || pathSuffix.test(name));
  const path = resolve(dir);
  if (existsSync(dir)) {
    return names.length === 0
      ? []
      : [
          `RAFT_VOLUME_DIR is not set, so the volume is ${path}. Move it before you name another directory.`,
        ];
  }
  // Earlier releases ignored such an id, and a node without a list could hide its former volume.
  const former = resolve(dirname(dir), defaults.RAFT_NODE_ID);
  if (
    trimmed.includes('RAFT_NODE_ID') &&
    values.RAFT_INITIAL_MEMBERS.length === 0 &&
    holdsVolume(former)
  ) {
    throw new ConfigError([
      `RAFT_NODE_ID has a byte order mark or a space around its name, so this node may have stored its data in ${former}. ` +
        `To keep that volume, set RAFT_NODE_ID=${defaults.RAFT_NODE_ID}. To create ${path} instead, remove those characters.`,
    ]);
  }
  const fault =
    `RAFT_VOLUME_DIR is not set, and an unknown variable may have been meant as the volume: ${names.join(', ')}. Nothing was created. ` +
    `Set RAFT_VOLUME_DIR, for example to the default directory ${path}, or remove what is unknown.`;
  rejectFaults(names.length === 0 ? [] : [fault], unknown);
  return [];
}

/**
 * The folder whose default volume an offline command means. A restore needs an empty volume, so a
 * directory counts too.
 * @throws ConfigError if neither folder fits, or both fit equally well
 */
export function folderInUse(id: string): string {
  const { node, application } = volumeFolders;
  for (const fits of [holdsVolume, existsSync]) {
    const [first, second] = [node, application].filter((folder) => fits(join(folder, id)));
    if (first === undefined) continue;
    if (second === undefined) return first;
    throw new ConfigError([
      `Both ${resolve(node, id)}, the default volume of quorate node, and ${resolve(application, id)}, that of an application, exist. ` +
        'Nothing was changed. Choose one with RAFT_VOLUME_DIR.',
    ]);
  }
  throw new ConfigError([
    `${id} has no default volume in ${process.cwd()}. Nothing was changed. Set RAFT_VOLUME_DIR to the node's volume. ` +
      `That is usually ${join(node, id)} for quorate node, ${join(application, id)} for an application, ` +
      `and ${join(node, 'volumes', id)} for the local cluster, whose steps are in quorate restore --help.`,
  ]);
}
