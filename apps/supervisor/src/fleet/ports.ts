import { connect, createServer } from 'node:net';
import { isWindows } from '@quorate/contract';
import { SupervisorError } from '../errors.js';

/** The supervisor and its nodes listen on this address only. */
export const loopback = '127.0.0.1';

/** The origins of the dashboard on this machine. */
export function dashboardOrigins(port: number): string[] {
  return [`http://localhost:${port}`, `http://${loopback}:${port}`];
}

export interface WantedPort {
  port: number;
  /** For error messages, for example `HTTP of n2`. */
  purpose: string;
  /** If this port is in use, a node that was started by hand may serve on it. */
  isNodeHttp?: boolean;
}

/**
 * Checks all ports before anything is started.
 * @param alternative how to get other ports, as the end of a sentence. It must name only options that the caller accepts
 * @throws SupervisorError `port-in-use` or `usage` that names every port that cannot be used
 */
export async function checkPorts(
  wanted: readonly WantedPort[],
  alternative: string,
): Promise<void> {
  refuseDuplicates(wanted, alternative);
  const errors = await Promise.all(wanted.map(({ port }) => listenError(port)));
  const problems = wanted.flatMap((each, at) => (errors[at] ? problemWith(each, errors[at]) : []));
  if (problems.length === 0) return;
  const node = wanted.find(({ isNodeHttp }, at) => isNodeHttp && errors[at]?.code === 'EADDRINUSE');
  const connectAdvice = node
    ? `\nIf a cluster already runs there, --connect ${loopback}:${node.port} shows it in the dashboard.`
    : '';
  const finder = isWindows() ? "'netstat -ano'" : "'lsof -i :PORT' or 'ss -ltnp'";
  throw new SupervisorError(
    'port-in-use',
    [
      ...problems,
      `Nothing was started. Stop the program that uses it (${finder} shows it), or`,
      `${alternative}.${connectAdvice}`,
    ].join('\n'),
    { retryable: true },
  );
}

/** Whether no program uses the port now. */
export async function isFree(port: number): Promise<boolean> {
  return (await listenError(port)) === null && !(await isServedOnIpv6(port));
}

/**
 * Whether a program accepts connections on `::1`, which clients try first for `localhost`. Trying to listen would not
 * show that on macOS, where `::1` stays free while a program listens on all addresses.
 */
export function isServedOnIpv6(port: number): Promise<boolean> {
  const socket = connect({ host: '::1', port, timeout: 1000 });
  return new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true));
    socket.on('error', () => resolve(false));
    socket.on('timeout', () => resolve(false));
  }).finally(() => socket.destroy());
}

function refuseDuplicates(wanted: readonly WantedPort[], alternative: string): void {
  const purposes = new Map<number, string>();
  for (const { port, purpose } of wanted) {
    if (port > 65535) {
      throw new SupervisorError('usage', `There is no port ${port} (${purpose}): ${alternative}.`);
    }
    const other = purposes.get(port);
    if (other !== undefined) {
      throw new SupervisorError(
        'usage',
        `Port ${port} is wanted twice, for ${other} and for ${purpose}: ${alternative}.`,
      );
    }
    purposes.set(port, purpose);
  }
}

function problemWith({ port, purpose }: WantedPort, error: NodeJS.ErrnoException): string {
  if (error.code === 'EADDRINUSE') return `Port ${port} (${purpose}) is in use.`;
  if (error.code === 'EACCES') return `Port ${port} (${purpose}) may not be opened by this user.`;
  return `Port ${port} (${purpose}) cannot be opened: ${error.message}.`;
}

function listenError(port: number): Promise<NodeJS.ErrnoException | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', resolve);
    server.listen({ port, host: loopback, exclusive: true }, () => {
      server.close(() => {
        resolve(null);
      });
    });
  });
}
