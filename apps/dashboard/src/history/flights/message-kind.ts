import type { TracedMessage } from '@quorate/contract';

/** Kinds of messages. A request and its answer have the same kind. */
const messageKinds = [
  'pre-vote',
  'vote',
  'append',
  'heartbeat',
  'snapshot',
  'timeout-now',
  'propose',
  'read',
  'membership',
] as const;
type MessageKind = (typeof messageKinds)[number];

/** null for an unknown type from a later version. */
export function kindOf(message: TracedMessage): MessageKind | null {
  if (message.type.startsWith('vote-') && message.preVote === true) return 'pre-vote';
  const stem = message.type.replace(/-(request|response)$/, '');
  return messageKinds.find((kind) => kind === stem) ?? null;
}

export function isReply({ type }: TracedMessage): boolean {
  return type.endsWith('-response');
}

/** Whether an answer is positive; null for a request. */
export function isPositive(message: TracedMessage): boolean | null {
  if (!isReply(message)) return null;
  if (message.type === 'append-response') return message.match !== null;
  return (message.refusal ?? null) === null;
}
