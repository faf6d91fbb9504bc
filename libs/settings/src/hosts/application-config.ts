import { ConfigError } from '../parse/config-error.js';
import { volumeFolders } from '../rules/default-volume.js';
import { loneClusterFault, purposeOf } from '../rules/lone-volume.js';
import { type NodeConfig, nodeConfigOf } from '../rules/node-config.js';
import type { Variables } from '../parse/read-variables.js';

const noListWarning =
  'RAFT_INITIAL_MEMBERS is not set, so with an empty volume this node serves nothing until a cluster adds it. To bootstrap a cluster, ' +
  'list its members there, or set RAFT_BOOTSTRAP=on. To run alone, set no id, peer address or RAFT_TLS variable.';

/**
 * The settings of a node inside an application. Without cluster variables, it runs alone.
 * @param nodeEnv overrides the `NODE_ENV` of the process
 * @throws ConfigError
 */
export function applicationConfigOf(variables: Variables, nodeEnv = ''): NodeConfig {
  const config = nodeConfigOf(variables, volumeFolders.application);
  const purpose = purposeOf(variables, nodeEnv);
  const fault = loneClusterFault(config.volumeDir, purpose);
  if (fault !== null) throw new ConfigError([fault, ...config.warnings]);
  // The node is its own initial member, so it needs no separate bootstrap.
  if (purpose.isAlone) return { ...config, purpose, placement: 'alone', bootstrap: false };
  const canFound = config.bootstrap || config.initialMembers.length > 0;
  return {
    ...config,
    purpose,
    warnings: [...config.warnings, ...(canFound ? [] : [noListWarning])],
  };
}
