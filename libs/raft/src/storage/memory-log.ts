import { checkOptions, type OptionNames } from '../check-options.js';
import { randomUUID } from '../platform.js';
import type { LogWrite } from '../core/effects.js';
import type { Entries, LogIndex } from '../core/entry.js';
import { StorageError } from '../errors.js';
import { adopted, checkOwner } from './volume/identity.js';
import { LogImage } from './log-image.js';
import { summaryAfter } from './log-summary.js';
import type { LogStore, StoredState, VolumeIdentity, VolumeNotes } from './log-store.js';

const place = 'the log in memory';

/** Options of a log in memory. */
export interface MemoryLogOptions {
  /** Returns the incarnation of the new volume. Default: a random UUID. Simulations pass their own. */
  readonly newIncarnation?: () => string;
}

/**
 * A log store in memory, for tests, examples and simulations. It keeps its content when it is closed and
 * opened again, but only as long as the process runs.
 */
export function memoryLog(options: MemoryLogOptions = {}): LogStore {
  const known: OptionNames<MemoryLogOptions> = { newIncarnation: true };
  checkOptions('memoryLog', options, known);
  return new MemoryLog(options.newIncarnation ?? randomUUID);
}

class MemoryLog implements LogStore {
  private readonly newIncarnation: () => string;
  private readonly image = new LogImage();
  private identity: VolumeIdentity | null = null;
  private notes: VolumeNotes | null = null;
  private isOpen = false;

  constructor(newIncarnation: () => string) {
    this.newIncarnation = newIncarnation;
  }

  open(nodeId: string): Promise<StoredState> {
    return settle(() => {
      if (this.isOpen) throw new StorageError('in-use', `${place} is open already: close it first`);
      const fresh = () => ({ nodeId, incarnation: this.newIncarnation(), clusterId: null });
      const identity = this.identity ?? fresh();
      checkOwner(identity, nodeId, place);
      this.identity = identity;
      this.isOpen = true;
      const { hardState, base, commitIndex, entries } = this.image;
      const stored = { identity, hardState, base, commitIndex, entries: [...entries] };
      return this.notes === null ? stored : { ...stored, notes: this.notes };
    });
  }

  adopt(clusterId: string): Promise<void> {
    return settle(() => {
      this.identity = adopted(this.opened(), clusterId, this.image.summary.last.index, place);
    });
  }

  writeNotes(notes: VolumeNotes): Promise<void> {
    return settle(() => {
      this.opened();
      this.notes = notes;
    });
  }

  takesBeside(): boolean {
    return false;
  }

  write(batch: readonly LogWrite[]): Promise<void> {
    return settle(() => {
      this.opened();
      summaryAfter(this.image.summary, batch);
      this.image.apply(batch);
    });
  }

  compact(upTo: LogIndex, keepAfter = upTo): Promise<void> {
    return settle(() => {
      this.opened();
      this.image.compact(keepAfter);
    });
  }

  readEntries(from: LogIndex, maxBytes: number): Promise<Entries> {
    return settle(() => {
      this.opened();
      const { base, entries, lastIndex } = this.image;
      if (from <= base.index || from > lastIndex) {
        throw new StorageError('failed', `${place} has no entry ${from}`);
      }
      return entries.batch(from - base.index - 1, maxBytes, Infinity);
    });
  }

  close(): Promise<void> {
    this.isOpen = false;
    return Promise.resolve();
  }

  private opened(): VolumeIdentity {
    if (!this.isOpen || this.identity === null) {
      throw new StorageError('failed', `${place} is not open`);
    }
    return this.identity;
  }
}

/** Runs `act` at once. The promise resolves with its result, or rejects with what it throws. */
function settle<T>(act: () => T): Promise<T> {
  return new Promise((resolve) => resolve(act()));
}
