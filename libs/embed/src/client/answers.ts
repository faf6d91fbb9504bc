import type { HttpRequest } from '@quorate/client';
import { needsServer } from '@quorate/client/internals';
import {
  type BatchRequest,
  type Consistency,
  type FoundValue,
  GrantLeaseQuery,
  KeysQuery,
  LeasePath,
  LocksQuery,
  MemberChanges,
  NamedAcquireQuery,
  NamedEvictQuery,
  NamedReleaseQuery,
  ReadQuery,
  RemoveKeysQuery,
  RenewalRequest,
  SessionPath,
  SessionQuery,
  TransferQuery,
  WriteQuery,
} from '@quorate/contract';
import { checked, HttpError } from '@quorate/http';
import type { RaftError } from '@quorate/raft';
import {
  batchAnswer,
  foundValue,
  keyList,
  leaderOf,
  type RequestMemory,
  writeOptions,
} from '@quorate/services';
import type { Services } from '../services/services.js';
import { bytesIn, queryIn, withoutUndefined } from './requests.js';

const idInPath = /\d+$/;

/**
 * The routes that the methods of the client use, except those with a stream. Calls for one key come in a batch, or to `get`.
 * @throws the errors of the library, and HttpError
 */
export async function answer(
  { kv, batch, leases, locks, membership, leadership, status }: Services,
  request: HttpRequest,
  signal: AbortSignal,
  memory: RequestMemory,
): Promise<unknown> {
  const { method = 'GET', path, json } = request;
  const id = idInPath.exec(path)?.[0];
  switch (`${method} ${path.replace(idInPath, '*')}`) {
    case 'POST /batch': {
      // The client has checked each operation, and has made its own copy.
      const { operations } = json as BatchRequest;
      // The application owns the node, so it may write.
      const options = { ...queryIn(request, ReadQuery), memory };
      return batchAnswer(await batch.run(operations, options, () => undefined));
    }
    case 'POST /sessions':
      return batch.openSession(queryIn(request, SessionQuery));
    case 'DELETE /sessions/*':
      return batch.closeSession(checked({ id }, SessionPath).id, queryIn(request, WriteQuery));
    case 'GET /kv': {
      const { found } = await kv.find({ ...queryIn(request, KeysQuery), memory });
      return 'more' in found ? keyList(found) : found;
    }
    case 'DELETE /kv': {
      const query = queryIn(request, RemoveKeysQuery);
      return kv.removeSelected(query, writeOptions(query, {}));
    }
    case 'POST /leases': {
      const query = queryIn(request, GrantLeaseQuery);
      return leases.grant(query.ttlMs, writeOptions(query, {}));
    }
    case 'POST /leases/renew':
      return leases.renewAll(checked(json, RenewalRequest).ids, queryIn(request, WriteQuery));
    case 'DELETE /leases/*':
      return leases.revoke(checked({ id }, LeasePath).id, queryIn(request, WriteQuery));
    case 'GET /locks':
      return locks.list({ ...queryIn(request, LocksQuery), memory });
    case 'POST /locks': {
      const query = queryIn(request, NamedAcquireQuery);
      return locks.acquire(query.name, bytesIn(request), query, () => signal.aborted);
    }
    case 'DELETE /locks': {
      const query = queryIn(request, NamedReleaseQuery);
      return locks.release(query.name, query);
    }
    case 'DELETE /lock-holders': {
      const query = queryIn(request, NamedEvictQuery);
      return locks.evict(query.name, query);
    }
    case 'GET /status':
    case 'GET /members':
      return status();
    case 'POST /members/changes': {
      const changes = checked(withoutUndefined(json), MemberChanges);
      return membership.change(changes, queryIn(request, WriteQuery));
    }
    case 'POST /leadership/transfer':
      return leadership.transfer(queryIn(request, TransferQuery), refuseTransfer);
    default:
      throw needsServer(`${method} ${path}`);
  }
}

/** It reserves no memory, because the value goes to the application as soon as it is read. */
export async function get(
  { kv }: Services,
  key: string,
  consistency: Consistency,
): Promise<FoundValue | null> {
  const [stored] = await kv.getMany([key], { consistency, forward: true });
  if (stored instanceof HttpError) throw stored;
  return stored === undefined ? null : foundValue(stored);
}

/** Nodes forward reads and writes to each other, but a transfer only over HTTP. */
function refuseTransfer({ leader }: RaftError): never {
  throw needsServer('A transfer at a node that does not lead', leaderOf(leader));
}
