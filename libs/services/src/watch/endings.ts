import { type ErrorBody, errorKinds } from '@quorate/contract';
import { errorBody } from '@quorate/http';

const messages = {
  'too-slow':
    'This node cannot keep more changes for this stream. Resume after the last event, and read faster.',
  'history-missing':
    'This node has installed a snapshot, and lacks the changes before it. Resume after the last event.',
  stale:
    'This node has lost contact with the majority. Resume after the last event at another node.',
  stopped: 'This node is stopping. Resume after the last event at another node.',
  unauthorized: 'The token was withdrawn. Resume after the last event with a valid one.',
  'outside-limits':
    'The limits of the token have changed, and no longer include all that this stream selects.',
};

/** Why a node ends a stream. */
export type Ending = keyof typeof messages;

export function endingError(ending: Ending): ErrorBody {
  return errorBody(ending, messages[ending], { retryable: errorKinds[ending].about !== 'call' });
}
