import type { Client } from '@quorate/client';
import { type Deadline, maxTimeoutMs, withDeadline } from '@quorate/client/internals';

/** Runs a task whose calls share the client's time limit. That limit may be longer than the option of one call allows. */
export function withinTimeLimit<T>(
  db: Client,
  task: (deadline: Deadline) => Promise<T>,
): Promise<T> {
  return withDeadline(Math.min(db.timeoutMs, maxTimeoutMs), task);
}
