import type { Problem } from '../../api/failure.js';

/** Texts that replace the server's message, by error code. */
const messages: Readonly<Record<string, string>> = {
  'http-403': 'This page is not allowed to do that.',
  'http-401': 'Sign in to do that.',
  unauthorized: 'The nodes need a valid token.',
  'needs-writer': 'Your token only allows reading. To do this, you need one with the role writer.',
  'needs-operator': 'Your token does not allow this. You need one with the role operator.',
};

/** Failed requests to nodes and to the supervisor. */
export const failure = {
  /** What went wrong, whether it may have happened, and what to do. */
  explain({ asked, code, message, outcome, retryable, leader }: Problem): string {
    const parts = [messages[code] ?? (/[.!?]$/.test(message) ? message : `${message}.`)];
    // Many messages of the nodes already contain the outcome and the advice.
    const statesOutcome = /nothing was changed|did not start/i.test(message);
    if (asked === 'change' && code !== 'page' && !statesOutcome) {
      parts.push(
        outcome === 'not-applied'
          ? 'Nothing was changed.'
          : 'This may have taken effect. Check before retrying.',
      );
    }
    const needsCheck = asked === 'change' && outcome === 'unknown';
    if (retryable && !needsCheck && !/try again/i.test(message)) parts.push('Try again.');
    if (leader !== null && !message.includes(leader.id)) parts.push(`${leader.id} leads.`);
    return parts.join(' ');
  },
};
