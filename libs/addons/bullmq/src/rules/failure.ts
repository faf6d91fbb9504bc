import type { JobRecord } from '../job-record.js';
import type { QueueDraft } from './queue-draft.js';

const maxTextLength = 16_000;
const maxTracesLength = 32_000;
/** When room is short, a reason is cut to this length, which fits into the padding of a job's record. */
const shortReasonLength = 80;

export interface Failure {
  readonly failedReason?: unknown;
  /** The stack traces of all attempts, as JSON. */
  readonly stacktrace?: string;
}

/** A failure must always be stored, so its texts are cut where they would not fit. */
export function noteFailure(queue: QueueDraft, job: JobRecord, failure: Failure = {}): void {
  const { failedReason, stacktrace } = failure;
  const isShortOfRoom = queue.draft.isShortOfRoom(queue.keys.root);
  if (failedReason !== undefined) {
    const reason = typeof failedReason === 'string' ? failedReason : JSON.stringify(failedReason);
    job.failedReason = shortened(reason, isShortOfRoom ? shortReasonLength : maxTextLength);
  }
  if (stacktrace === undefined) return;
  // The traces of earlier attempts may occupy the padding that the record needs to finish.
  if (isShortOfRoom) delete job.stacktrace;
  else job.stacktrace = latestOf(stacktrace);
}

function latestOf(json: string): string {
  if (json.length <= maxTracesLength) return json;
  const traces = (JSON.parse(json) as string[]).map((trace) => shortened(trace));
  let length = 0;
  const tooOld = traces.findLastIndex((trace) => (length += trace.length) > maxTracesLength);
  return JSON.stringify(traces.slice(tooOld + 1));
}

export function shortened(text: string, length = maxTextLength): string {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}
