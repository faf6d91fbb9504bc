import { curlProgram } from '@quorate/contract';
import { describedVariables } from '@quorate/settings';

/** The text of `--help`. */
export function help(): string {
  const variables = describedVariables();
  const width = Math.max(...variables.map(({ name }) => name.length));
  const lines = variables.map(({ name, description, byDefault }) => {
    const ending = byDefault === null ? '' : ` Default: ${byDefault}.`;
    return `  ${name.padEnd(width)}  ${description}${ending}`;
  });
  return [
    'Starts one node of a Quorate cluster. These environment variables configure it:',
    '',
    ...lines,
    '',
    '--config FILE reads them from lines of NAME=value, as `quorate init` writes them. Paths there are relative to',
    'the file. The environment overrides the file.',
    '',
    'Nodes with the same RAFT_INITIAL_MEMBERS bootstrap a cluster once all of them are running. To add another node,',
    'send a request to a member:',
    `  ${curlProgram()} 'http://localhost:8000/join?nodeId=n2&raftPort=9001'`,
    '',
    'These commands modify the volume of a stopped node (see docs/operations/repair.md):',
    '  restore FILE            create a new cluster from a backup',
    '  recover [--reason ...]  print the state of this node after quorum loss; with a reason, turn it',
    '                          into a new single-node cluster',
    '  forget-cluster ID       resume serving after a split brain, once the cluster with this id is gone or has stopped',
    'The first two keep the address that the cluster has recorded for this node. --address HOST:PORT overrides it.',
    'With --json they print one line of JSON.',
    '',
  ].join('\n');
}
