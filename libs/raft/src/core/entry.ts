/** Permanent id of a node. Its address may change, its id may not. */
export type NodeId = string;

/** A term, the logical clock of Raft (paper §5.1). 0 before the first election. */
export type Term = number;

/** A position in the log. The first entry has index 1; 0 means "before the first entry". */
export type LogIndex = number;

/**
 * Type of an entry that a caller appends: a command for the state machine, or an operation on client sessions, which may
 * include a command (thesis §6.3). The core reads the data of neither.
 */
export type CommandType = 'command' | 'session';

/** A command that is not in the log yet. */
export interface NewCommand {
  readonly type: CommandType;
  readonly data: Uint8Array;
}

/**
 * Type of an entry: a caller's command, a cluster configuration (thesis §4.1), or `noop`, which every leader appends first
 * (thesis §6.4), and before a change of voters.
 */
export type EntryType = CommandType | 'configuration' | 'noop';

/** An immutable entry of the replicated log (paper figure 2). */
export interface Entry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly type: EntryType;
  readonly data: Uint8Array;
}

/** Entries in order: an array, or a more compact collection. To serialize or clone them, use `[...entries]`. */
export interface Entries extends Iterable<Entry> {
  readonly length: number;
  /** The entry at `position`, counted from 0; undefined after the last one. */
  at(position: number): Entry | undefined;
}

/** Approximate size of an entry without its data, in a message or in memory. */
export const entryOverhead = 32;

/** Size of an entry for limits of memory and messages. */
export function entrySize(entry: Entry): number {
  return entry.data.length + entryOverhead;
}

/** Term and vote. They must be durable before a node sends a response that depends on them (paper figure 2). */
export interface HardState {
  readonly term: Term;
  readonly votedFor: NodeId | null;
}
