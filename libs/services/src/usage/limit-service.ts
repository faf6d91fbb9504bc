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
import type { KvService } from '../requests/kv-service.js';
import type { RequestContext } from '../requests/request-context.js';

/** How long the answer to a new limit waits until the store has counted its keys. */
const COUNT_WAIT_MS = 5000;
const COUNT_CHECK_MS = 20;

/** The limits above, at and below a prefix. A scoped token sees only those on keys that it may read. */
export function visibleLimits(machine: KvStateMachine, caller: Principal | undefined, prefix = '') {
  const readable = caller?.scope?.read ?? [''];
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

  async list(context: RequestContext, query: LimitsQuery): Promise<PrefixLimitList> {
    if (query.prefix !== undefined) checkRead(context.caller, query.prefix);
    const { machine } = this;
    const items = () => visibleLimits(machine, context.caller, query.prefix);
    return this.kv.read(context, query, () => ({ items: items(), quota: machine.quota }));
  }

  async set(context: RequestContext, { prefix, size, forward }: SetLimitQuery): Promise<Written> {
    checkLength('prefix', prefix);
    const command = { type: 'set-limit', prefix, size } as const;
    const { index, term } = await this.kv.write<KeyChanged>(context, command, { forward });
    await this.#untilCounted(prefix);
    return { index, term };
  }

  async remove(context: RequestContext, { prefix, forward }: RemoveLimitQuery): Promise<Removed> {
    checkLength('prefix', prefix);
    return this.kv.write<KeyChanged>(context, { type: 'remove-limit', prefix }, { forward });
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
