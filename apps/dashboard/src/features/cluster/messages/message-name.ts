import type { TracedMessage } from '@quorate/contract';

/** The name of a message in the paper's figures 2 and 13, or else its type. */
export function paperName({ type, preVote }: TracedMessage): string {
  const voteRequest = preVote === true ? 'RequestVote (pre-vote)' : 'RequestVote';
  const names = new Map([
    ['append-request', 'AppendEntries'],
    ['append-response', 'Response to AppendEntries'],
    ['heartbeat', 'Heartbeat (AppendEntries without entries)'],
    ['heartbeat-response', 'Response to a heartbeat'],
    ['vote-request', voteRequest],
    ['vote-response', `Response to ${voteRequest}`],
    ['snapshot-request', 'InstallSnapshot'],
  ]);
  return names.get(type) ?? type;
}
