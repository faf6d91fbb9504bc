import { isEvent, type NodeEvent, type StatusFrame } from '@quorate/contract';

// A node without the store reports the errors of its application's state machine. Their messages
// can quote a command or the state, as those of `JSON.parse` do.
const omitted = 'the error is not recorded';

const failures = {
  failed: 'stopped',
  'snapshot-failed': 'a snapshot has failed',
  'tap-failed': 'the trace has stopped',
};

export function eventWithoutCommands(event: NodeEvent): NodeEvent {
  if (!isEvent(event, ['failed', 'snapshot-failed', 'tap-failed'])) return event;
  return { ...event, error: omitted, text: `${failures[event.type]}: ${omitted}` };
}

/** A failed node gives its error as the reason why it is not ready. */
export function frameWithoutCommands(frame: StatusFrame): StatusFrame {
  const { status } = frame;
  if (status.hasStore !== false || !status.unreadiness) return frame;
  return {
    ...frame,
    status: { ...status, unreadiness: `${status.id} is not ready. The reason is not recorded.` },
  };
}
