import type { LockReleased } from '@quorate/contract';
import type { Ended, EndingCommand, Store } from '@quorate/kv';
import { RaftError } from '@quorate/raft';
import type { KvService } from '../requests/kv-service.js';
import type { RequestOptions } from '../requests/request-options.js';

export interface EndingOptions extends RequestOptions {
  /** Gets the owner of what the request has ended, or may have ended if its outcome is unknown. */
  readonly onEnded?: ((owner: string) => void) | undefined;
}

/** Ends a lease or a request for a lock. */
export async function writeEnding(
  kv: Pick<KvService, 'write'>,
  store: Store,
  command: EndingCommand,
  { forward, caller, onEnded }: EndingOptions,
): Promise<LockReleased> {
  const expected = store.ownerEndedBy(command);
  try {
    const { owner, ...answer } = await kv.write<Ended>(command, { forward, caller });
    if (answer.existed && owner !== undefined) onEnded?.(owner);
    return answer;
  } catch (error) {
    const isUnknown = error instanceof RaftError && error.outcome === 'unknown';
    if (isUnknown && expected !== undefined) onEnded?.(expected);
    throw error;
  }
}
