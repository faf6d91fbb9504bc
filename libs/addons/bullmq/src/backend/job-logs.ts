import { addLogRow, trimLog } from '../rules/logs.js';
import type { Connection } from './connection.js';

/** Returns the number of rows. If `keep` is 0 or less, all rows stay. */
export async function addLog(connection: Connection, id: string, row: string, keep: number) {
  const maxRows = keep > 0 ? keep : Infinity;
  const rows = await connection.runForJob(id, (queue) => addLogRow(queue, id, row, maxRows));
  if (rows <= maxRows) return rows;
  await clearLogs(connection, id, keep);
  return keep;
}

/** Removes all but the newest `keep` rows. A long log needs several steps. */
export async function clearLogs(connection: Connection, id: string, keep: number): Promise<void> {
  const maxRows = Math.max(keep, 0);
  while ((await connection.run((queue) => trimLog(queue, queue.job(id), maxRows))) > maxRows);
}
