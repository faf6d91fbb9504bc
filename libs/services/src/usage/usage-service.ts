import {
  type FolderPage,
  type FoldersQuery,
  maxKeyBytes,
  type Usage,
  type UsageQuery,
} from '@quorate/contract';
import {
  findLargest,
  type KvStateMachine,
  listFolder,
  nextTurn,
  type Walk,
  walkOf,
} from '@quorate/kv';
import { reserve } from '../budget/budget.js';
import { DEFAULT_PAGE, type KvService, type ReadOptions } from '../requests/kv-service.js';
import { checkRead } from '../requests/principal.js';
import type { RequestContext } from '../requests/request-context.js';
import { visibleLimits } from './limit-service.js';

const DEFAULT_LARGEST = 10;
/** A walk keeps one folder and one key for each item of its limit. */
const ITEM_BYTES = 2 * maxKeyBytes;

/** Finds out what fills the store. It counts at each request, so that a write has nothing to count. */
export class UsageService {
  /** All walks share one slice for each turn of the event loop. */
  #lastTurn = Promise.resolve();

  constructor(
    private readonly kv: Pick<KvService, 'read'>,
    private readonly machine: KvStateMachine,
  ) {}

  async usage(context: RequestContext, query: UsageQuery): Promise<Usage> {
    const { prefix = '', limit = DEFAULT_LARGEST } = query;
    const walk = await this.#startWalk(context, prefix, limit, query);
    const largest = await findLargest(walk, prefix, limit);
    const { machine } = this;
    const quota = { ...machine.quota, parts: machine.store.usedParts };
    return { ...largest, quota, limits: visibleLimits(machine, context.caller, prefix) };
  }

  async folder(context: RequestContext, query: FoldersQuery): Promise<FolderPage> {
    const { prefix = '', after = null, limit = DEFAULT_PAGE } = query;
    const walk = await this.#startWalk(context, prefix, limit, query);
    const { folders, keys, ...page } = await listFolder(walk, { prefix, after, limit });
    const groups = folders.map((folder) => ({ kind: 'group', ...folder }) as const);
    return { items: [...groups, ...keys.flatMap((key) => this.#itemOf(key))], ...page };
  }

  /** None if the key was removed during the walk. */
  #itemOf(key: string): FolderPage['items'] {
    const { store } = this.machine;
    const stored = store.keys.get(key);
    if (stored === undefined) return [];
    const item = { kind: 'key', key, bytes: stored.value.length, index: stored.index } as const;
    return [store.withLifetime(key, item)];
  }

  /** Resolves when the store is as fresh as the options demand. */
  async #startWalk(
    context: RequestContext,
    prefix: string,
    limit: number,
    options: ReadOptions,
  ): Promise<Walk> {
    checkRead(context.caller, prefix);
    reserve(context.memory, Math.min(this.machine.quota.usedBytes, ITEM_BYTES * limit));
    await this.kv.read(context, options, () => null);
    return walkOf(this.machine, async () => {
      await (this.#lastTurn = this.#lastTurn.then(() => nextTurn()));
      // Throws if the client has given up.
      reserve(context.memory, 0);
    });
  }
}
