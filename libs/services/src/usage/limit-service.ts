import {
  type LimitsQuery,
  overlaps,
  type PrefixLimitList,
  type Removed,
  type RemoveLimitQuery,
  type SetLimitQuery,
  type Written,
} from '@quorate/contract';
import type { KeyChanged, KvStateMachine } from '@quorate/kv';
import { type Principal, checkRead } from '../requests/principal.js';
import { checkLength } from '../requests/checks.js';
import type { KvService, ReadOptions } from '../requests/kv-service.js';
import type { RequestOptions } from '../requests/request-options.js';

/** How long the answer to a new limit waits until the store has counted its keys. */
const COUNT_WAIT_MS = 5000;
const COUNT_CHECK_MS = 20;

/** The limits above, at and below a prefix. A token with limits sees only those on keys that it may read. */
export function visibleLimits(machine: KvStateMachine, caller: Principal | undefined, prefix = '') {
  const readable = caller?.limits?.read ?? [''];
  return machine.store.limits.list(
    (limited) => overlaps(limited, prefix) && readable.some((one) => overlaps(limited, one)),
  );
}

/** Lists, sets and removes the limits on prefixes. */
export class LimitService {
  constructor(
    private readonly kv: Pick<KvService, 'read' | 'write'>,
    private readonly machine: KvStateMachine,
  ) {}

  async list(query: LimitsQuery & ReadOptions): Promise<PrefixLimitList> {
    if (query.prefix !== undefined) checkRead(query.caller, query.prefix);
    const { machine } = this;
    const items = () => visibleLimits(machine, query.caller, query.prefix);
    return this.kv.read(() => ({ items: items(), quota: machine.quota }), query);
  }

  async set({ prefix, size, forward, caller }: SetLimitQuery & RequestOptions): Promise<Written> {
    checkLength('prefix', prefix);
    const command = { type: 'set-limit', prefix, size } as const;
    const { index, term } = await this.kv.write<KeyChanged>(command, { forward, caller });
    await this.#untilCounted(prefix);
    return { index, term };
  }

  async remove({ prefix, forward, caller }: RemoveLimitQuery & RequestOptions): Promise<Removed> {
    checkLength('prefix', prefix);
    return this.kv.write<KeyChanged>({ type: 'remove-limit', prefix }, { forward, caller });
  }

  /** The store finishes the count by itself, so the limit is set even if this wait ends first. */
  async #untilCounted(prefix: string): Promise<void> {
    const isCounting = () =>
      this.machine.store.limits.list((limited) => limited === prefix)[0]?.isCounting === true;
    for (let waitedMs = 0; waitedMs < COUNT_WAIT_MS && isCounting(); waitedMs += COUNT_CHECK_MS) {
      await new Promise((resolve) => setTimeout(resolve, COUNT_CHECK_MS));
    }
  }
}
