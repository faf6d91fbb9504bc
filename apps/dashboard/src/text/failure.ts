import type { Problem } from '../api/failure.js';

/** Texts that replace the server's message, by error code. */
const messages: Readonly<Record<string, string>> = {
  'http-403': 'A proxy denies access. If your login has expired, reload the page to sign in.',
  unauthorized: 'The nodes need a valid token.',
  'needs-writer': 'Your token only allows reading. To do this, you need one with the role writer.',
  'needs-operator': 'Your token does not allow this. You need one with the role operator.',
};

/** What went wrong, whether it may have happened, and what to do. */
export function failureText({ asked, code, message, outcome, retryable, leader }: Problem): string {
  const advice: string[] = [];
  // The message about a process that has ended is its outcome.
  const hasOutcome = code === 'node-exited' || message.includes('Check before you retry');
  if (asked === 'change' && code !== 'page' && !hasOutcome) {
    advice.push(
      outcome === 'not-applied'
        ? 'Nothing was changed'
        : 'This may have taken effect. Check before retrying',
    );
  }
  const needsCheck = asked === 'change' && outcome === 'unknown';
  if (retryable && !needsCheck) advice.push('Try again');

  const parts = [messages[code] ?? (/[.!?]$/.test(message) ? message : `${message}.`)];
  for (const sentence of advice) {
    // Many messages of the nodes already contain the same sentence.
    if (!message.toLowerCase().includes(sentence.toLowerCase())) parts.push(`${sentence}.`);
  }
  if (leader !== null && !message.includes(leader.id)) parts.push(`${leader.id} leads.`);
  return parts.join(' ');
}
