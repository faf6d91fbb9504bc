import type { Client } from '@quorate/client';
import { Layout, trash } from './layout.js';
import type { EventReader } from './live/event-reader.js';
import { QueueWatcher } from './live/queue-watcher.js';
import { QueueAccess } from './queue-access.js';
import { TransactionQueue } from './steps/transaction-queue.js';
import { Store } from './steps/store.js';
import { BackgroundTask } from './tasks/background-task.js';
import { EventEviction } from './tasks/event-eviction.js';
import { JobNumbers } from './tasks/job-numbers.js';
import { emptyTrash } from './tasks/sweeps.js';
import { QueueCleanup } from './tasks/queue-cleanup.js';

/** The state that all backends of one queue share in a process, so that their transactions do not conflict. */
export interface OpenQueue {
  /** Each of these three has its own TransactionQueue. So no worker waits behind many additions, and no renewal of a lock behind a claim. */
  readonly forRenewals: QueueAccess;
  readonly forWorkers: QueueAccess;
  readonly forOthers: QueueAccess;
  readonly numbers: JobNumbers;
  readonly watcher: QueueWatcher;
  readonly cleanup: QueueCleanup;
  /** The readers of the open instances of QueueEvents. */
  readonly eventReaders: Set<EventReader>;
}

/** The queues that a process uses through one client. A queue is dropped when its last backend is garbage-collected. */
export class OpenQueues {
  readonly trashRemoval: BackgroundTask;
  readonly eviction: EventEviction;
  readonly #store: Store;
  readonly #queues = new Map<string, WeakRef<OpenQueue>>();
  readonly #forgotten = new FinalizationRegistry<string>((name) => {
    if (this.#queues.get(name)?.deref() === undefined) this.#queues.delete(name);
  });

  constructor(readonly db: Client) {
    this.#store = new Store(db);
    const access = this.#newAccess(new Layout(''));
    this.trashRemoval = new BackgroundTask(() => emptyTrash(access));
    this.eviction = new EventEviction(this.#newAccess(new Layout('')));
    this.#store.observers.add((writes) => {
      const isFilled = writes.some(({ type, key }) => type === 'set' && key.startsWith(trash));
      if (isFilled) void this.trashRemoval.request();
    });
  }

  open(name: string): OpenQueue {
    const known = this.#queues.get(name)?.deref();
    if (known) return known;
    const keys = new Layout(name);
    const background = this.#newAccess(keys);
    const queue = {
      forRenewals: this.#newAccess(keys),
      forWorkers: this.#newAccess(keys),
      forOthers: this.#newAccess(keys),
      numbers: new JobNumbers(background),
      watcher: new QueueWatcher(background),
      cleanup: new QueueCleanup(background),
      eventReaders: new Set<EventReader>(),
    };
    this.#queues.set(name, new WeakRef(queue));
    this.#forgotten.register(queue, name);
    return queue;
  }

  #newAccess(keys: Layout): QueueAccess {
    const store = this.#store;
    return new QueueAccess(store, keys, new TransactionQueue(store), {
      timeoutMs: store.db.timeoutMs,
    });
  }
}
