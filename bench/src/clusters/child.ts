import { Program } from '../../../tools/test-kit/index.mjs';

/** Starts a member of a cluster. It keeps only the end of its output, for error messages. */
export function startChild(
  name: string,
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  ipc = false,
): Program {
  return new Program(command, args, {
    name,
    keptCharacters: 4000,
    // With this variable, Node.js reads certificates at each start, which can take longer than the rest of it.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: '', ...env },
    stdio: ['ignore', 'pipe', 'pipe', ...(ipc ? ['ipc' as const] : [])],
    serialization: 'advanced',
  });
}
