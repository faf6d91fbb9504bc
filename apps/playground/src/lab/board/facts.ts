import {
  callSentence,
  causeSentence,
  labelOf,
  logSentences,
  type NodeState,
  type Step,
} from '../../puzzles/story.js';

/** What a move has changed. It gives no reasons, because the nodes follow a student's rules, and those may have other reasons. */
export function factsOf({ cause, before, after, sent }: Step): string[] {
  const opening =
    'message' in cause
      ? `${cause.to} gets ${cause.action === 'copy' ? 'a copy of ' : ''}“${cause.label}” from ${cause.from}.`
      : causeSentence(cause, after);
  const changes = Object.entries(after.nodes).flatMap(([id, node]) => [
    ...changeSentences(id, before.nodes[id], node),
    ...logSentences(id, before.nodes[id], node),
  ]);
  const answers = sent
    .filter(({ message }) => message.type.endsWith('-response'))
    .map((answer) => `${answer.from} replies “${labelOf(answer, after)}”.`);
  const results = after.calls.flatMap((call, at) => callSentence(call, before.calls[at]) ?? []);
  return [opening, ...changes, ...answers, ...results];
}

function changeSentences(id: string, before: NodeState | undefined, after: NodeState): string[] {
  const { role, term, log } = after;
  if (before === undefined) return [`It is in term ${term}, and its last entry is ${log.length}.`];
  const sentences = [];
  if (role !== before.role || term !== before.term) {
    sentences.push(`${id} is now a ${role} in term ${term}.`);
  }
  const kept = before.log.findIndex(
    (entry, at) => entry.term !== log[at]?.term || entry.value !== log[at].value,
  );
  if (kept !== -1) sentences.push(`${id} deletes its log from entry ${kept + 1} on.`);
  return sentences;
}
