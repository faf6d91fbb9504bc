import {
  almostFullFrom,
  dominantFolder,
  largestFolderText,
  prefixAdvice,
  quotaAdvice,
  sizeText,
  usedShare,
} from '@quorate/contract';
import type { KvStateMachine } from '@quorate/kv';
import { ownContext, type UsageService } from '@quorate/services';
import type { Log } from './log.js';

/** A room gets another warning only after its use has fallen below this share. */
const relievedBelow = 0.7;
/** No limited prefix is empty. */
const wholeStore = '';

/** Logs when the store or a limited prefix becomes almost full. An application that embeds a node may have no alerts. */
export class RoomWarnings {
  #warned = new Set<string>();

  constructor(
    private readonly store: KvStateMachine,
    private readonly usage: Pick<UsageService, 'usage'>,
    private readonly log: Pick<Log, 'warn'>,
  ) {}

  /** Call this regularly. Never rejects. */
  async look(): Promise<void> {
    const { store, log } = this;
    const before = this.#warned;
    const almostFull = [
      ...store.store.limits.list(),
      { prefix: wholeStore, ...store.quota },
    ].filter(
      (room) => usedShare(room) >= (before.has(room.prefix) ? relievedBelow : almostFullFrom),
    );
    this.#warned = new Set(almostFull.map(({ prefix }) => prefix));
    for (const room of almostFull.filter(({ prefix }) => !before.has(prefix))) {
      const { prefix, usedBytes, limitBytes } = room;
      const use = `is almost full: it uses ${sizeText(usedBytes)} of ${sizeText(limitBytes ?? 0)}.`;
      if (prefix !== wholeStore) log.warn(`the prefix '${prefix}' ${use} ${prefixAdvice(prefix)}`);
      else {
        const advice = `Remove keys, or limit a prefix with 'quorate limit set'. ${quotaAdvice(store.clusterQuota.cause)}`;
        log.warn(`the store ${use} ${await this.#largestFolder()}${advice}`);
      }
    }
  }

  /** Empty if there is no large folder, or if the node cannot read now. */
  async #largestFolder(): Promise<string> {
    const query = { limit: 1, consistency: 'local', forward: false } as const;
    const folder = dominantFolder(await this.usage.usage(ownContext, query).catch(() => null));
    return folder === undefined ? '' : `${largestFolderText(folder)} `;
  }
}
