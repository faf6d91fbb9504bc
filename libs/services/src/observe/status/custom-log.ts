import {
  type LogEntry,
  type LogPage,
  type NameSample,
  nameSample,
  sizeText,
} from '@quorate/contract';
import type { LoggedEntry, RaftExtensions, RaftNode } from '@quorate/raft';
import { type LogRange, pageOf, plainEntry } from './log-page.js';
import { preview } from './preview.js';

const maxLabelLength = 240;
/** Entries that get a label in one sample. The others are only counted. */
const sampledEntries = 3;
/**
 * The most bytes that `describeCommand` gets for one page or sample. It usually parses them, and
 * the node sends no heartbeat meanwhile. A command that does not fit gets the default label.
 */
const describedBytes = 1024 * 1024;

interface Allowance {
  bytes: number;
}

/** Describes the log of a node that runs a custom state machine, with that machine's labels. */
export class CustomLog {
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'log' | 'status'>,
    private readonly extensions: Pick<RaftExtensions, 'describeCommand'> = {},
  ) {}

  page(range: LogRange): LogPage {
    const left = { bytes: describedBytes };
    return pageOf(this.node, range, (entries) =>
      entries.map((entry) => this.#describe(entry, left)),
    );
  }

  /** The labels of the entries from `first` to `last`; undefined if those are no commands. */
  labels(first: number, last: number): NameSample | undefined {
    if (last < first) return undefined;
    const count = last - first + 1;
    const entries = this.node.log.entries(first, Math.min(count, sampledEntries));
    // After a compaction, the log begins later than `first`.
    const sampled = entries.filter(({ index }) => index <= last);
    const left = { bytes: describedBytes };
    const labels = sampled.flatMap(({ command }) =>
      command ? [this.#labelOf(command, left)] : [],
    );
    return labels.length === 0 ? undefined : nameSample(labels, count - sampled.length);
  }

  #describe(entry: LoggedEntry, left: Allowance): LogEntry {
    if (entry.command === null) return plainEntry(entry);
    const text = this.#labelOf(entry.command, left);
    return { ...plainEntry(entry), text, subject: { kind: 'custom', names: [text], more: false } };
  }

  #labelOf(command: Uint8Array, left: Allowance): string {
    const label = this.#ownLabelOf(command, left) ?? textOf(command) ?? sizeText(command.length);
    const isLong = label.length > maxLabelLength;
    return (isLong ? `${label.slice(0, maxLabelLength)}…` : label).toWellFormed();
  }

  #ownLabelOf(command: Uint8Array, left: Allowance): string | null {
    if (command.length > left.bytes) return null;
    left.bytes -= command.length;
    try {
      // The method gets a copy, because the log shares its bytes with the disk and the peers.
      const label: unknown = this.extensions.describeCommand?.(Buffer.from(command));
      // An unhandled rejection would end the process.
      if (label instanceof Promise) label.catch(() => undefined);
      return typeof label === 'string' && label !== '' ? label : null;
    } catch {
      // The log also has commands that the state machine rejects.
      return null;
    }
  }
}

/** The beginning of a command that is printable text. */
function textOf(command: Uint8Array): string | null {
  const text = preview(command);
  return text && !/[^\P{Cc}\t\r\n]/u.test(text) ? text : null;
}
