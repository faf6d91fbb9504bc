import { Environment } from '@quorate/embed/internals';

/** The text of `--help`: all environment variables with their defaults. */
export function help(): string {
  const shape = Environment.shape;
  const width = Math.max(...Object.keys(shape).map((name) => name.length));
  const lines = Object.entries(shape).map(([name, schema]) => {
    const fallback = schema.safeParse(undefined).data;
    return `  ${name.padEnd(width)}  ${schema.description ?? ''}${defaultText(fallback)}`;
  });
  return [
    'Starts one node of a Quorate cluster. These environment variables configure it:',
    '',
    ...lines,
    '',
    '--config FILE reads them from lines of NAME=value, as `quorate init` writes them. Paths there are relative to',
    'the file. A variable of the environment overrides the file.',
    '',
    'Nodes with the same RAFT_INITIAL_MEMBERS create their cluster once all of them run. To add another node,',
    'send a request to a member:',
    "  curl 'http://localhost:8000/join?nodeId=n2&raftPort=9001'",
    '',
    'These commands change the volume of a node that is stopped (see docs/operations/repair.md):',
    '  restore FILE            create a new cluster from a backup',
    '  recover [--reason ...]  print what this node has after the majority is lost; with a reason, turn it',
    '                          into a new cluster of one node',
    '  forget-cluster ID       serve again after the second cluster with this id is gone for good',
    'The first two keep the address that the cluster has recorded for this node. --address HOST:PORT sets another one.',
    'With --json they print one line of JSON.',
    '',
  ].join('\n');
}

function defaultText(value: unknown): string {
  if (typeof value === 'boolean') return ` Default: ${value ? 'on' : 'off'}.`;
  const text = Array.isArray(value) ? value.join('-') : value;
  const isShown = (typeof text === 'string' && text !== '') || typeof text === 'number';
  return isShown ? ` Default: ${text}.` : '';
}
