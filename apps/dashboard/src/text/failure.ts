import type { Problem } from '../api/failure.js';

/** Texts that replace the server's message, by error code. */
const messages: Readonly<Record<string, string>> = {
  'http-403': 'A proxy denies access. If your login has expired, reload the page to sign in.',
  unauthorized: 'The nodes need a valid token.',
  'needs-writer': 'Your token only allows reading. To do this, you need one with the role writer.',
  'needs-operator': 'Your token does not allow this. You need one with the role operator.',
};

/** A sentence, or its last clause, in which a server says whether a change was applied, or what to do then. */
const outcomeWords =
  /(?:^|(?<=\.) |[:,] )[^.:]*(?:may have been applied|nothing was changed)[^.]*\.(?: Check before [^.]*\.)?/gi;

const sentenceOf = (text: string) => (/[.!?]$/.test(text) ? text : `${text}.`);

/** Only what went wrong, for a caller that knows more about the outcome than this one request does. */
export function causeText({ code, message }: Problem): string {
  return messages[code] ?? sentenceOf(message.replace(outcomeWords, '') || message);
}

/** What went wrong, whether it may have happened, and what to do. */
export function failureText({ asked, code, message, outcome, retryable, leader }: Problem): string {
  const parts = [messages[code] ?? sentenceOf(message)];
  /** Many messages of the nodes already say the same, in various words. */
  const add = (sentence: string, same: RegExp) => same.test(message) || parts.push(sentence);
  const needsCheck = asked === 'change' && outcome === 'unknown';
  // The message about a process that has ended is its outcome.
  if (asked === 'change' && code !== 'page' && code !== 'node-exited') {
    if (needsCheck) {
      add('This may have taken effect.', /\bmay (have|still)\b/i);
      add('Check before retrying.', /\bcheck\b[^.]*\b(before|first)\b/i);
    } else add('Nothing was changed.', /nothing was changed/i);
  }
  if (retryable && !needsCheck) add('Try again.', /try again/i);
  if (leader !== null && !message.includes(leader.id)) parts.push(`${leader.id} leads.`);
  return parts.join(' ');
}
