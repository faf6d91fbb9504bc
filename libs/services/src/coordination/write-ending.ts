import type { LockReleased, WriteQuery } from '@quorate/contract';
import type { Ended, EndingCommand, Store } from '@quorate/kv';
import { RaftError } from '@quorate/raft';
import type { KvService } from '../requests/kv-service.js';
import type { RequestContext } from '../requests/request-context.js';

/** Ends a lease or a request for a lock, and audits that if it belongs to another token name. */
export async function writeEnding(
  kv: Pick<KvService, 'write'>,
  store: Store,
  context: RequestContext,
  command: EndingCommand,
  { forward }: WriteQuery,
): Promise<LockReleased> {
  const audit = (owner: string | undefined, error?: unknown) => {
    if (owner !== undefined && owner !== context.caller?.owner) context.audit?.({ owner, error });
  };
  const expected = store.ownerEndedBy(command);
  try {
    const { owner, ...answer } = await kv.write<Ended>(context, command, { forward });
    if (answer.existed) audit(owner);
    return answer;
  } catch (error) {
    if (error instanceof RaftError && error.outcome === 'unknown') audit(expected, error);
    throw error;
  }
}
