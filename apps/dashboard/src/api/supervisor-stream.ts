import {
  PastProcesses,
  ProcessList,
  SupervisorInfo,
  type SupervisorToClient,
} from '@quorate/contract';
import { version } from '../../../../package.json';
import { openStream, type OnLink } from './stream.js';

/**
 * How the supervisor and this page differ:
 * - `version`: it is of another version, and can be read
 * - `unreadable`: what it says is not what this page expects
 */
export type SupervisorSkew =
  | { readonly kind: 'version'; readonly supervisor: string; readonly page: string }
  | { readonly kind: 'unreadable' };

export interface SupervisorListener {
  onLink: OnLink;
  onProcesses: (list: ProcessList) => void;
  /** Called for every connection, before `onProcesses`. */
  onInfo: (info: SupervisorInfo, sentAfter: number) => void;
  /** Called for every connection, before `onProcesses`. */
  onPast: (past: PastProcesses) => void;
  /** Called for every connection and every unreadable message; null if the versions are equal. */
  onSkew: (skew: SupervisorSkew | null) => void;
}

/** Receives the supervisor's stream until the returned function is called. */
export function listenToSupervisor(url: string, listener: SupervisorListener): () => void {
  // A proxy may redirect `/` without asking for a login.
  const { socket, askedAt, close } = openStream(url, '/api/supervisor', listener.onLink);
  const on = (event: keyof SupervisorToClient, hear: (message: unknown) => void) =>
    socket.on(event, hear);
  on('supervisor', (message) => {
    const info = SupervisorInfo.safeParse(message);
    if (info.success) listener.onInfo(info.data, askedAt());
    listener.onSkew(info.success ? skewFrom(info.data.version) : { kind: 'unreadable' });
  });
  on('past-processes', (message) => listener.onPast(PastProcesses.safeParse(message).data ?? []));
  on('processes', (message) => {
    const list = ProcessList.safeParse(message);
    if (list.success) listener.onProcesses(list.data);
    else listener.onSkew({ kind: 'unreadable' });
  });
  return close;
}

function skewFrom(supervisor: string): SupervisorSkew | null {
  return supervisor === version ? null : { kind: 'version', supervisor, page: version };
}
