import type { Random } from '@quorate/raft-sim/parts';
import { isLog, type Opening } from './run.js';

type Logs = Opening['logs'];

export const simplestOpening: Opening = { logs: [[1], [1], [1]], batchSize: 64 };

/** Draws logs that earlier leaders have left behind. Some have indexes or terms of two digits. */
export function drawOpening(random: Random): Opening {
  const shared = Array<number>(random.chance(0.12) ? random.integer([6, 11]) : 1).fill(1);
  let logs = Array.from({ length: random.pick([3, 3, 3, 3, 4, 5, 5]) }, () => shared);
  let term = random.chance(0.1) ? random.integer([6, 9]) : 1;
  for (let leaders = random.pick([0, 0, 1, 2, 3, 4, 6]); leaders > 0; leaders--) {
    const leader = random.integer([0, logs.length - 1]);
    const own = logs[leader] ?? [];
    const led = own.concat(Array<number>(random.pick([1, 1, 2, 2, 3, 4])).fill(term + 1));
    const next = logs.map((log, at) => {
      if (at === leader) return led;
      const copied = led.slice(0, random.chance(0.35) ? random.integer([1, led.length]) : 1);
      return copied.every((entryTerm, position) => log[position] === entryTerm) ? log : copied;
    });
    if (!isReachable(next)) continue;
    logs = next;
    term += random.pick([1, 1, 1, 2]);
  }
  return { logs, batchSize: random.pick([1, 1, 2, 64, 64]) };
}

/** Whether a run can hold these logs, and a majority could have elected the leader of each term. The logs must have the Log Matching property. */
export function isReachable(logs: Logs): boolean {
  const rankBefore = (term: number, log: number[]) => {
    const last = log.findLastIndex((entryTerm) => entryTerm < term);
    return 1_000 * (log[last] ?? 0) + last;
  };
  if (!logs.every(isLog)) return false;
  return [...new Set(logs.flat())].every((term) => {
    const leader = rankBefore(term, logs.find((log) => log.includes(term)) ?? []);
    return logs.filter((log) => rankBefore(term, log) <= leader).length > logs.length / 2;
  });
}
