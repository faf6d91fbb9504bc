import type {
  Entry,
  LogIndex,
  LogStore,
  LogWrite,
  StoredState,
  Term,
  VolumeNotes,
} from '@quorate/raft';
import { LogImage } from '@quorate/raft/internals';

/**
 * A model of the data that a volume must contain, based on the acknowledged writes. Like the volume, it
 * outlives the processes of its node.
 */
export class Volume {
  image = new LogImage();
  /** null until the node belongs to a cluster. */
  clusterId: string | null = null;
  /** The highest index that the log ever had, even if that entry was removed later. */
  furthestIndex: LogIndex = 0;
  /** Some of its bytes were corrupted. It does not count as intact until it has been read without an error. */
  isDamaged = false;
  /** It was emptied, so it no longer contains anything. */
  isLost = false;
  /** The end of its log before the last rollback; null if it was never rolled back. */
  rolledBackFrom: LogIndex | null = null;
  /** Its notes say that it was rolled back. */
  isRollbackStored = false;
  /**
   * Unfinished writes. Each item is a batch with the unfinished batches before it: the volume may contain it
   * in addition to `image`.
   */
  private writing: (readonly LogWrite[])[] = [];
  private adopting: string | null = null;

  constructor(readonly incarnation: string) {}

  /**
   * Begins a write. Until it is acknowledged, the volume may contain it or not, but only as a whole, and only
   * after the writes that it was started beside.
   */
  beginWrite(batch: readonly LogWrite[], isBeside: boolean): void {
    const before = isBeside ? (this.writing.at(-1) ?? []) : [];
    this.writing.push([...before, ...batch]);
  }

  written(batch: readonly LogWrite[]): void {
    this.writing = this.writing
      .filter(
        (writes) => writes.length > batch.length && batch.every((one, at) => one === writes[at]),
      )
      .map((writes) => writes.slice(batch.length));
    for (const write of batch) {
      this.image.apply([write]);
      this.furthestIndex = Math.max(this.furthestIndex, this.image.lastIndex);
    }
  }

  beginAdoption(clusterId: string): void {
    this.adopting = clusterId;
  }

  adopted(clusterId: string): void {
    this.adopting = null;
    this.clusterId = clusterId;
  }

  /** @returns a function that makes the model expect the current contents again */
  save(): () => void {
    const { clusterId, adopting, isRollbackStored } = this;
    const saved = { image: after(this.image, []), writing: [...this.writing] };
    return () => {
      this.rolledBackFrom = this.image.lastIndex;
      Object.assign(this, saved, { clusterId, adopting, isRollbackStored });
    };
  }

  /** Makes the model expect these contents, which it has not seen being written. */
  assume({ identity, hardState, base, entries }: StoredState): void {
    this.clusterId = identity.clusterId;
    this.image = new LogImage();
    this.image.apply([{ id: 0, hardState, base, commit: 0, entries: [...entries] }]);
  }

  holds(index: LogIndex, term: Term): boolean {
    const { base, entries } = this.image;
    if (index <= base.index) return index < base.index || base.term === term;
    return entries.at(index - base.index - 1)?.term === term;
  }

  /** The volume may contain these entries or not from now on. */
  compacted(upTo: LogIndex): void {
    this.image.compact(upTo);
  }

  /**
   * Compares the model with what an opened volume contains, and then expects exactly that.
   * @returns the difference; null if the contents are allowed
   */
  recovered(stored: StoredState): string | null {
    const { incarnation, clusterId } = stored.identity;
    if (incarnation !== this.incarnation) return `it is ${incarnation}, not ${this.incarnation}`;
    if (clusterId !== this.clusterId && clusterId !== this.adopting) {
      return `it belongs to the cluster ${clusterId}, not to ${this.clusterId}`;
    }
    const legal = [this.image];
    for (const writes of this.writing) legal.push(after(this.image, writes));
    const found = legal.find((image) => isSame(image, stored));
    if (found === undefined) {
      const may = legal.map(inWords).join(', or with the unfinished write');
      return `it contains ${inWords(stored)}, but should contain ${may}`;
    }
    this.image = found;
    this.isRollbackStored = (stored.notes?.rollback ?? null) !== null;
    this.furthestIndex = Math.max(this.furthestIndex, found.lastIndex);
    this.clusterId = clusterId;
    this.writing = [];
    this.adopting = null;
    return null;
  }
}

type Contents = Pick<StoredState, 'hardState' | 'base' | 'entries'>;

function after(image: LogImage, batch: readonly LogWrite[]): LogImage {
  const { hardState, base, entries } = image;
  const copy = new LogImage();
  copy.apply([{ id: 0, hardState, base, commit: 0, entries: [...entries] }, ...batch]);
  return copy;
}

/** The volume may still contain compacted entries. */
function isSame(promised: Contents, found: Contents): boolean {
  const more = promised.base.index - found.base.index;
  const before = more === 0 ? found.base : found.entries.at(more - 1);
  return (
    promised.hardState.term === found.hardState.term &&
    promised.hardState.votedFor === found.hardState.votedFor &&
    before?.term === promised.base.term &&
    promised.entries.length === found.entries.length - more &&
    [...promised.entries].every((entry, at) => {
      const other = found.entries.at(at + more);
      return other !== undefined && isSameEntry(entry, other);
    })
  );
}

function inWords({ hardState: { term, votedFor }, base, entries }: Contents): string {
  const last = entries.at(entries.length - 1);
  const log = last === undefined ? 'no entries' : `entries up to ${last.index}@${last.term}`;
  const end = base.index === 0 ? log : `${log} after ${base.index}@${base.term}`;
  return `${end}, term ${term}, vote ${votedFor ?? 'none'}`;
}

export function isSameEntry(a: Entry, b: Entry): boolean {
  if (a === b) return true;
  if (a.index !== b.index || a.term !== b.term || a.type !== b.type) return false;
  return Buffer.compare(a.data, b.data) === 0;
}

/** Wraps the product's log store and updates the model of the volume with each operation. */
export class WatchedLog implements LogStore {
  readonly readEntries?: NonNullable<LogStore['readEntries']>;
  private volume: Volume | null = null;
  private unfinished = 0;

  /**
   * @param recovered called with the opened state; returns the model of the volume
   * @param canRead false for a store without the optional method `readEntries`
   */
  constructor(
    private readonly log: LogStore,
    private readonly recovered: (stored: StoredState) => Volume,
    canRead = true,
  ) {
    if (canRead && log.readEntries !== undefined) this.readEntries = log.readEntries.bind(log);
  }

  async open(nodeId: string): Promise<StoredState> {
    const stored = await this.log.open(nodeId);
    this.volume = this.recovered(stored);
    return stored;
  }

  async adopt(clusterId: string): Promise<void> {
    this.volume?.beginAdoption(clusterId);
    await this.log.adopt(clusterId);
    this.volume?.adopted(clusterId);
  }

  async writeNotes(notes: VolumeNotes): Promise<void> {
    await this.log.writeNotes?.(notes);
    if (this.volume !== null) this.volume.isRollbackStored = notes.rollback !== null;
  }

  takesBeside(bytes: number): boolean {
    return this.log.takesBeside(bytes);
  }

  async write(batch: readonly LogWrite[], progressed?: () => void): Promise<void> {
    this.volume?.beginWrite(batch, this.unfinished > 0);
    this.unfinished++;
    try {
      await this.log.write(batch, progressed);
    } finally {
      this.unfinished--;
    }
    this.volume?.written(batch);
  }

  compact(upTo: LogIndex, keepAfter?: LogIndex): Promise<void> {
    this.volume?.compacted(upTo);
    return this.log.compact(upTo, keepAfter);
  }

  close(): Promise<void> {
    return this.log.close();
  }
}
