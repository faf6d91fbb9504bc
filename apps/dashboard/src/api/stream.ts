import { probeHeader, SocketAccess } from '@quorate/contract';
import type { Link } from '../history/cluster/observation.js';
import { backend, type BackendSocket } from './backend.js';
import { nodeToken } from './node-token.js';

/** Called when a socket opens or closes, with the reason. */
export type OnLink = (link: Link, problem: string | null) => void;

/** Timeout of a probe, ms. */
const timeoutMs = 2_000;
/** The answer of a proxy whose server does not answer. */
const badGateway = 502;
/** Delays between attempts: the first one and the longest one, ms. */
const firstWaitMs = 100;
const lastWaitMs = 800;

export interface Stream {
  readonly socket: BackendSocket;
  readonly close: () => void;
}

/**
 * A socket that reconnects until it is closed.
 *
 * Before each attempt, a plain request checks whether the server answers. Browsers delay further
 * WebSockets of a page by up to a minute after failures, but do not delay requests.
 *
 * @param url address of the server, which may be a folder of another one
 * @param probe path of a small resource on the server
 */
export function openStream(url: string, probe: string, onLink: OnLink): Stream {
  /** Sent with the present attempt. */
  let token: string | null = null;
  const socket = backend().socket(url, { timeoutMs, token: () => (token = nodeToken.value) });
  let waitMs = firstWaitMs;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let closed = false;

  async function attempt(): Promise<void> {
    const problem = await whyUnreachable(`${url}${probe}`);
    if (closed) return;
    if (problem === null) socket.connect();
    else lost(problem);
  }
  function lost(problem: string): void {
    if (closed) return;
    onLink('closed', problem);
    timer = setTimeout(again, waitMs);
    waitMs = Math.min(lastWaitMs, waitMs * 2);
  }
  function again(): void {
    clearTimeout(timer);
    timer = undefined;
    void attempt();
  }
  /** The network is back. The first attempt may still fail. */
  function online(): void {
    waitMs = firstWaitMs;
    if (timer !== undefined) again();
  }

  socket.on('connect', () => {
    waitMs = firstWaitMs;
    onLink('open', null);
  });
  socket.on('connect_error', (error) => {
    nodeToken.refused(token, error.data?.code);
    lost(`no connection to ${url}: ${error.message}`);
  });
  socket.on('access', (message) => {
    const access = SocketAccess.safeParse(message);
    if (access.success) nodeToken.accepted(token, access.data.role);
  });
  socket.on('disconnect', (reason) => lost(`the connection to ${url} was lost: ${reason}`));
  window.addEventListener('online', online);
  onLink('connecting', null);
  void attempt();

  return {
    socket,
    close: () => {
      closed = true;
      clearTimeout(timer);
      window.removeEventListener('online', online);
      socket.close();
    },
  };
}

/** Any answer is enough. `no-cors` hides its content, and leaves out the header, which only the supervisor reads. */
async function whyUnreachable(url: string): Promise<string | null> {
  try {
    const signal = AbortSignal.timeout(timeoutMs);
    const mode = new URL(url).origin === window.origin ? 'same-origin' : 'no-cors';
    const headers = { [probeHeader]: 'on' };
    const options = { method: 'HEAD', mode, headers, cache: 'no-store', signal } as const;
    const answer = await backend().fetch(url, options);
    const isDown = answer.status === badGateway || answer.headers.has(probeHeader);
    return isDown ? `${url} does not answer` : null;
  } catch (error) {
    const late = error instanceof DOMException && error.name === 'TimeoutError';
    return late
      ? `no answer from ${new URL(url).origin} within ${timeoutMs / 1_000} s`
      : `no answer from ${new URL(url).origin}`;
  }
}
