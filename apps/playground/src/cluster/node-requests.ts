import { FaultRequest, MemberChanges, ProbeRequest } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import {
  byKind,
  encodeKeyList,
  queryOf,
  rangeOf,
  readOptions,
  requestOptions,
  sendValue,
  urlOf,
  writeOptions,
} from '@quorate/kv';
import { logPage } from '@quorate/observe';
import { RaftError } from '@quorate/raft';
import type { ClusterAnswer, ClusterRequest } from '../protocol.js';
import { AnswerWriter } from './answer-writer.js';
import type { RunningNode } from './running-node.js';

/** Only completes the paths of requests. */
const base = 'http://node';

/** Answers what dashboards ask of a node, like its REST interface. */
export class NodeRequests {
  /** @param nodeOf finds a running node by its id */
  constructor(private readonly nodeOf: (id: string) => RunningNode | null) {}

  /** @throws the errors of the library, and HttpError */
  async answer(node: RunningNode, request: ClusterRequest): Promise<ClusterAnswer> {
    const { method } = request;
    const { pathname, searchParams } = new URL(request.path, base);
    const [, first = '', second = ''] = pathname.split('/');
    if (first === 'kv') return this.answerKeys(node, request);
    if (first === 'faults') return json(changeFaults(node, request, second));
    switch (`${method} ${pathname}`) {
      case 'HEAD /health/live':
        return json({ status: 'ok' });
      case 'GET /log':
        return json(logPage(node.raft, numbersIn(searchParams)));
      case 'POST /members/changes': {
        const { changes, ...condition } = MemberChanges.parse(bodyOf(request));
        const { index, term } = await node.raft.membership.change(byKind(changes), condition);
        return json({ index, term });
      }
      case 'POST /probe': {
        const { address } = ProbeRequest.parse(bodyOf(request));
        const found = await node.raft.membership.probe(address);
        const { nodeId: id, clusterId, incarnation, attributes } = found;
        return json({ id, clusterId, incarnation, url: urlOf(attributes) });
      }
      case 'POST /bootstrap':
        await node.raft.bootstrap();
        return json(node.status);
      case 'POST /leadership/transfer':
        return this.transfer(node, searchParams.get('to') ?? undefined);
      case 'POST /election':
        return json({ term: await node.raft.campaign() });
      case 'POST /snapshot': {
        const { index, term, bytes } = await node.raft.snapshot();
        return json({ index, term, bytes });
      }
      default:
        throw new HttpError(404, errorBody('not-found', `${method} ${pathname} does not exist.`));
    }
  }

  /** Only the leader can transfer its leadership, so another node passes the request on. */
  private async transfer(node: RunningNode, to: string | undefined): Promise<ClusterAnswer> {
    try {
      await node.raft.transferLeadership(to);
      return json(node.status);
    } catch (error) {
      const leader =
        error instanceof RaftError && error.code === 'not-leader' ? error.leader : null;
      const other = leader && this.nodeOf(leader.id);
      if (other === null || other === node) throw error;
      await other.raft.transferLeadership(to);
      return json(other.status);
    }
  }

  private async answerKeys({ kv }: RunningNode, request: ClusterRequest): Promise<ClusterAnswer> {
    const { method, headers, body } = request;
    const { pathname, searchParams } = new URL(request.path, base);
    const parameters = {
      isEmpty: searchParams.size === 0,
      get: (name: string) => searchParams.get(name) ?? undefined,
    };
    const inPath = pathname.startsWith('/kv/') ? decodeURIComponent(pathname.slice(4)) : undefined;
    const key = inPath ?? parameters.get('key');
    if (method === 'GET') {
      const options = readOptions(parameters);
      if (key !== undefined) {
        return sendValue(new AnswerWriter(request), await kv.get(key, options)).answer;
      }
      const range = rangeOf(parameters);
      const query = queryOf(parameters);
      switch (query.type) {
        case 'list':
          return { ...json(null), body: encodeKeyList(await kv.list(range, options)) };
        case 'count':
          return json(await kv.count(range.prefix, options));
        case 'search':
          return json(await kv.search(range, query.text, options));
        case 'tree':
          return json(await kv.tree(range, query.delimiter, options));
      }
    }
    const options = { ...writeOptions(parameters, headers), ...requestOptions(parameters) };
    if (method === 'DELETE') {
      return json(
        key === undefined
          ? await kv.removePrefix(parameters.get('prefix') ?? '', options)
          : await kv.remove(key, options),
      );
    }
    if (key === undefined) throw badRequest("The parameter 'key' is missing.");
    const value = typeof body === 'string' ? Buffer.from(body) : (body ?? new Uint8Array(0));
    return json(await kv.set(key, value, options));
  }
}

export function json(value: unknown, status = 200): ClusterAnswer {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
}

function changeFaults({ faults }: RunningNode, request: ClusterRequest, id: string): unknown {
  if (request.method === 'POST') return faults.inject(FaultRequest.parse(bodyOf(request)));
  if (request.method === 'DELETE') {
    if (id === '') faults.healAll();
    else if (!faults.heal(decodeURIComponent(id))) {
      const message = `This node has no active fault '${id}'. It was healed, or it has expired.`;
      throw new HttpError(404, errorBody('fault-not-found', message));
    }
  }
  return { faults: faults.list() };
}

function bodyOf({ body }: ClusterRequest): unknown {
  return JSON.parse(typeof body === 'string' ? body : '{}');
}

export function numbersIn(parameters: URLSearchParams): Record<string, number> {
  return Object.fromEntries([...parameters].map(([name, value]) => [name, Number(value)]));
}
