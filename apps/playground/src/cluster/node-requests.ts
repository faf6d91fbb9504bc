import {
  BatchRequest,
  FaultRequest,
  DeleteQuery,
  FoldersQuery,
  KeysQuery,
  LogQuery,
  MemberChanges,
  MemberList,
  type NodeStatus,
  ProbeRequest,
  PutQuery,
  ReadQuery,
  RemoveKeysQuery,
  SessionPath,
  SnapshotTaken,
  TouchKeyQuery,
  TouchQuery,
  TransferQuery,
  UsageQuery,
  WriteKeyQuery,
  WriteQuery,
} from '@quorate/contract';
import { checked } from '@quorate/http';
import { batchAnswer, encodeKeyList, logPage, valueAnswer, writeOptions } from '@quorate/services';
import type { ClusterAnswer, ClusterRequest } from '../protocol.js';
import { answerCoordination } from './coordination-requests.js';
import { bytesIn, json, jsonIn, queryIn } from './messages.js';
import { servicesOf } from './node-services.js';
import type { RunningNode } from './running-node.js';

/** The paths that end with a key or an id. */
const pathWithName = /^(\/(?:kv|touch|sessions|faults)\/)(.*)/;

/** Passes the requests of a dashboard to the services of a node, in place of its controllers. */
export class NodeRequests {
  /** @param nodeOf finds a running node by its id */
  constructor(private readonly nodeOf: (id: string) => RunningNode | null) {}

  /** @throws the errors of the library, and HttpError */
  async answer(node: RunningNode, request: ClusterRequest): Promise<ClusterAnswer> {
    const { kv, usage, batches, membership, leadership } = servicesOf(node);
    const { faults, raft } = node;
    const { method, headers } = request;
    const [path = ''] = request.path.split('?', 1);
    const [, route = path, encoded = ''] = pathWithName.exec(path) ?? [];
    const name = decodeURIComponent(encoded);
    switch (`${method} ${route}`) {
      case 'GET /kv/':
        return valueAnswer(name, await kv.get(name, queryIn(request, ReadQuery)), request);
      case 'PUT /kv/':
      case 'POST /kv/':
        return json(
          await kv.set(name, bytesIn(request), writeOptions(queryIn(request, PutQuery), headers)),
        );
      case 'DELETE /kv/':
        return json(await kv.remove(name, writeOptions(queryIn(request, DeleteQuery), headers)));
      case 'GET /kv': {
        const { key, ...query } = queryIn(request, KeysQuery);
        if (key !== undefined) return valueAnswer(key, await kv.get(key, query), request);
        const { found, headers: read } = await kv.find(query);
        const answer =
          'more' in found ? { ...json(null), body: encodeKeyList(found) } : json(found);
        return { ...answer, headers: { ...answer.headers, ...read } };
      }
      case 'GET /folders':
        return json(await usage.folder(queryIn(request, FoldersQuery)));
      case 'GET /usage':
        return json(await usage.usage(queryIn(request, UsageQuery)));
      case 'PUT /kv':
      case 'POST /kv': {
        const query = queryIn(request, WriteKeyQuery);
        return json(await kv.set(query.key, bytesIn(request), writeOptions(query, headers)));
      }
      case 'DELETE /kv': {
        const query = queryIn(request, RemoveKeysQuery);
        return json(await kv.removeSelected(query, writeOptions(query, headers)));
      }
      case 'POST /touch/':
        return json(await kv.touch(name, writeOptions(queryIn(request, TouchQuery), headers)));
      case 'POST /touch': {
        const query = queryIn(request, TouchKeyQuery);
        return json(await kv.touch(query.key, writeOptions(query, headers)));
      }
      case 'POST /batch': {
        const { operations } = jsonIn(request, BatchRequest);
        // There are no tokens, so every client may write.
        const outcomes = await batches.run(
          operations,
          queryIn(request, ReadQuery),
          () => undefined,
        );
        return json(batchAnswer(outcomes));
      }
      case 'POST /sessions':
        return json(await batches.openSession(queryIn(request, WriteQuery)));
      case 'DELETE /sessions/':
        await batches.closeSession(
          checked({ id: name }, SessionPath).id,
          queryIn(request, WriteQuery),
        );
        return { status: 204, headers: {}, body: null };
      case 'GET /status':
        return json(node.status);
      case 'GET /log':
        return json(logPage(raft, queryIn(request, LogQuery)));
      case 'GET /members':
        return json(MemberList.parse(node.status));
      case 'POST /members/changes':
        return json(
          await membership.change(jsonIn(request, MemberChanges), queryIn(request, WriteQuery)),
        );
      case 'POST /probe':
        return json(await membership.probe(jsonIn(request, ProbeRequest)));
      case 'POST /bootstrap':
        return json(await leadership.bootstrap());
      case 'POST /leadership/transfer':
        return json(await this.transfer(node, queryIn(request, TransferQuery)));
      case 'POST /election':
        return json(await leadership.elect(), 202);
      case 'POST /snapshot':
        return json(SnapshotTaken.parse(await raft.snapshot()));
      case 'GET /faults':
        return json(faults.list());
      case 'POST /faults':
        return json(faults.inject(jsonIn(request, FaultRequest)));
      case 'DELETE /faults':
        return json(faults.healAll());
      case 'DELETE /faults/':
        return json(faults.heal(name));
      default:
        return json(await answerCoordination(servicesOf(node), request));
    }
  }

  private transfer(node: RunningNode, query: TransferQuery): Promise<NodeStatus> {
    return servicesOf(node).leadership.transfer(query, (refusal) => {
      const leader = refusal.leader && this.nodeOf(refusal.leader.id);
      if (leader === null) throw refusal;
      return this.transfer(leader, { ...query, forward: false });
    });
  }
}
