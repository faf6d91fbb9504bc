import type { RaftError } from '@quorate/raft';

/** Describes why the Raft node has stopped because of an error, and what to do. This is the last line of the log. */
export function describeStop({ message, entry }: RaftError): string {
  if (entry === null) return message;
  return (
    `${message}. Every node that cannot apply this command stops, and stops again at each start. ` +
    `Start a version that can apply it, or skip the command on all nodes: ` +
    `RAFT_SKIP_COMMANDS=${entry.index}/${entry.term}`
  );
}
