import {
  AcquireQuery,
  EvictQuery,
  GrantLeaseQuery,
  LeasePath,
  LeasesQuery,
  LocksQuery,
  LockValueQuery,
  NamedAcquireQuery,
  NamedEvictQuery,
  NamedLockValueQuery,
  NamedReleaseQuery,
  ReadQuery,
  ReleaseQuery,
  RenewalRequest,
  TxnRequest,
  WriteQuery,
} from '@quorate/contract';
import { checked, errorBody, HttpError } from '@quorate/http';
import { txnAnswer, writeOptions } from '@quorate/services';
import type { ClusterRequest } from '../protocol.js';
import { bytesIn, jsonIn, queryIn } from './messages.js';
import type { NodeServices } from './node-services.js';

/** The id of a lease or the name of a lock in a path. */
const nameInPath = /(?<=^\/leases\/)(?!renew$)[^/]+|(?<=^\/(?:locks|lock-holders)\/).*/;

/**
 * The routes for transactions, leases and locks. Resolves with the JSON of the answer.
 * @throws the errors of the library, and HttpError: 404 for any other route
 */
export async function answerCoordination(
  { kv, leases, locks }: NodeServices,
  request: ClusterRequest,
): Promise<object> {
  const { method, headers } = request;
  const [path = ''] = request.path.split('?', 1);
  const name = decodeURIComponent(nameInPath.exec(path)?.[0] ?? '');
  const leaseId = () => checked({ id: name }, LeasePath).id;
  switch (`${method} ${path.replace(nameInPath, '*')}`) {
    case 'POST /txn': {
      const options = writeOptions(queryIn(request, WriteQuery), headers);
      return txnAnswer(await kv.transact(jsonIn(request, TxnRequest), options, () => undefined));
    }
    case 'POST /leases': {
      const query = queryIn(request, GrantLeaseQuery);
      return leases.grant(query.ttlMs, writeOptions(query, headers));
    }
    case 'GET /leases':
      return leases.list(queryIn(request, LeasesQuery));
    case 'GET /leases/*':
      return leases.get(leaseId(), queryIn(request, ReadQuery));
    case 'POST /leases/*/renew':
      return leases.renew(leaseId(), queryIn(request, WriteQuery));
    case 'POST /leases/renew':
      return leases.renewAll(jsonIn(request, RenewalRequest).ids, queryIn(request, WriteQuery));
    case 'DELETE /leases/*':
      return leases.revoke(leaseId(), queryIn(request, WriteQuery));
    case 'GET /locks':
      return locks.list(queryIn(request, LocksQuery));
    case 'GET /locks/*':
      return locks.get(name, queryIn(request, ReadQuery));
    case 'POST /locks/*':
      // A replay cannot know when a client has left, so none leaves.
      return locks.acquire(name, bytesIn(request), queryIn(request, AcquireQuery), () => false);
    case 'PUT /locks/*':
      return locks.setValue(name, bytesIn(request), queryIn(request, LockValueQuery));
    case 'DELETE /locks/*':
      return locks.release(name, queryIn(request, ReleaseQuery));
    case 'DELETE /lock-holders/*':
      return locks.evict(name, queryIn(request, EvictQuery));
    case 'POST /locks': {
      const query = queryIn(request, NamedAcquireQuery);
      return locks.acquire(query.name, bytesIn(request), query, () => false);
    }
    case 'PUT /locks': {
      const query = queryIn(request, NamedLockValueQuery);
      return locks.setValue(query.name, bytesIn(request), query);
    }
    case 'DELETE /locks': {
      const query = queryIn(request, NamedReleaseQuery);
      return locks.release(query.name, query);
    }
    case 'DELETE /lock-holders': {
      const query = queryIn(request, NamedEvictQuery);
      return locks.evict(query.name, query);
    }
    default:
      throw new HttpError(404, errorBody('not-found', `${method} ${path} does not exist.`));
  }
}
