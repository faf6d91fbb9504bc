/** socket.io sets `type` if the WebSocket has failed, and `data` if the server has refused. A timeout has neither. */
export type ConnectError = Error & {
  readonly type?: string;
  readonly data?: { readonly code?: string };
};

export interface SocketOptions {
  readonly timeoutMs: number;
  /** The user's token, asked for before each attempt; null for none. */
  readonly token: () => string | null;
}

/** A socket of a node or the supervisor. That of socket.io has these members. Add only one listener for each name. */
export interface BackendSocket {
  connect(): unknown;
  close(): unknown;
  emit(name: string, message: unknown): unknown;
  on(name: 'disconnect', hear: (reason: string) => void): unknown;
  on(name: 'connect_error', hear: (error: ConnectError) => void): unknown;
  on(name: string, hear: (message: unknown) => void): unknown;
}

/** What a page can do to the machine of a simulated node. */
export const machineCommands = [
  'clock-fast',
  'clock-slow',
  'clock-ahead',
  'clock-right',
  'power-cut',
  'torn-write',
  'lose-disk',
] as const;
export type MachineCommand = (typeof machineCommands)[number];

/** What a page needs from outside: nodes, their supervisor, and their time. */
export interface Backend {
  fetch(url: string, options: RequestInit): Promise<Response>;
  /** @param url address of a node or the supervisor. The socket does not connect until it is asked to. */
  socket(url: string, options: SocketOptions): BackendSocket;
  /** Milliseconds since 1970. Never goes back. */
  now(): number;
  /** How far `now` has jumped forward in all, because the browser's machine slept or its clock was set, ms. */
  jumpedMs?(): number;
  /** How fast `now` runs; 1 is real time. */
  readonly speed: number;
  /** How late both ends of each message are known, ms of `now`. */
  readonly lagMs: number;
  /** Simulated nodes have no processes that could be measured, but the page can do a `MachineCommand` to their machines. */
  readonly isSimulated: boolean;
}

let chosen: Backend | null = null;

/** The backend of this page. `useBackend` must have set it. */
export function backend(): Backend {
  if (chosen === null) throw new Error('the page has no backend yet');
  return chosen;
}

/** Sets the backend. Call this before the page starts. */
export function useBackend(one: Backend): void {
  chosen = one;
}
