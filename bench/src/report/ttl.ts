import type { Figures } from '../figures.js';
import type { TtlFigures } from '../measures/ttl.js';
import { median } from '../stats.js';
import type { Target } from './target.js';

const maxCalmLateMs = 30;
const maxBusyLateMs = 1000;
const maxPauseMs = 100;

/** The targets of keys with a TTL, for each measured size. */
export function ttlTargets({ ttl = [] }: Figures): Target[] {
  return [limited, calm, busy, rewritten].flatMap((target) => ttl.map(target));
}

function limited({ limited: { users, requests, refused } }: TtlFigures): Target {
  return {
    what: `a limit of one request a second, pauses of 1.05 s; users: ${users}`,
    target: 'none refused',
    measured: `${refused} of ${requests} refused`,
    passed: refused === 0,
  };
}

function calm({ calm: { keysPerSecond, lateMs } }: TtlFigures): Target {
  const [least, most] = [Math.min(...lateMs), Math.max(...lateMs)];
  return {
    what: `lateness of ${keysPerSecond} keys a second that expire`,
    target: `0 to ${maxCalmLateMs} ms`,
    measured: `${least.toFixed(0)} to ${most.toFixed(0)} ms, median ${median(lateMs).toFixed(0)} ms`,
    passed: least >= 0 && most <= maxCalmLateMs,
  };
}

function busy({ busy: { openWrites, rate, leaseLateMs, backlogMs } }: TtlFigures): Target {
  return {
    what: `lateness under ${openWrites} open writes with a TTL`,
    target: `at most ${maxBusyLateMs} ms`,
    measured: `a lease ${leaseLateMs.toFixed(0)} ms, the last key ${backlogMs.toFixed(0)} ms; ${rate.toFixed(0)} writes/s`,
    passed: Math.max(leaseLateMs, backlogMs) <= maxBusyLateMs,
  };
}

function rewritten({ rewritten: { keys, pauseMs, elections } }: TtlFigures): Target {
  return {
    what: `${keys} keys with a TTL, written again`,
    target: `no pause above ${maxPauseMs} ms`,
    measured: `longest pause ${pauseMs.toFixed(0)} ms, ${elections} elections`,
    passed: pauseMs <= maxPauseMs && elections === 0,
  };
}
