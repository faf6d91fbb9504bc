import type { Load, Outcome } from '../load/load.js';

/** Messages from the benchmark to a member process. */
export type MemberRequest =
  | { readonly type: 'role' }
  | { readonly type: 'write' }
  // For an embedded node:
  | { readonly type: 'fill'; readonly keys: number }
  | { readonly type: 'load'; readonly load: Load; readonly readsLocally: boolean }
  // For the library:
  | { readonly type: 'bootstrap' }
  | { readonly type: 'add'; readonly id: string; readonly address: string }
  | {
      readonly type: 'propose';
      readonly bytes: number;
      /** Number of concurrent proposals. */
      readonly outstanding: number;
      readonly until: { readonly seconds: number } | { readonly commands: number };
    }
  /** A linearizable read. */
  | { readonly type: 'read' };

/** Messages from a member process: `open` after its start, then one answer to each request. */
export type MemberResponse =
  | { readonly type: 'open'; readonly address: string }
  | { readonly type: 'done' }
  | { readonly type: 'role'; readonly leads: boolean }
  | { readonly type: 'measured'; readonly outcome: Outcome }
  | { readonly type: 'proposed'; readonly rate: number; readonly p50: number; readonly p99: number }
  | { readonly type: 'read'; readonly applied: number }
  | { readonly type: 'failed'; readonly error: string };
