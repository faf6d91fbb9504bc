import http, { type IncomingMessage } from 'node:http';
import https, { type RequestOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import { ErrorBody, type NodeStatus } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import type { RaftError } from '@quorate/raft';
import { raftHttpError } from '@quorate/services';
import { z } from 'zod';

/** A leadership transfer ends within an election timeout, with or without success. */
const TIMEOUT_MS = 15_000;

/** The part of the status that identifies a node. */
const Identity = z.object({ id: z.string(), clusterId: z.string().nullable() });

interface TransferRequest {
  readonly clusterId: string | null;
  readonly to: string | undefined;
  /** The header with the client's token, which the leader checks as well. */
  readonly authorization: string | undefined;
  /** The authority of the nodes, in PEM. It may have signed their certificates for HTTPS, too. */
  readonly ca: string | undefined;
}

/**
 * Sends a request for a leadership transfer to the leader's HTTP address.
 * @param refusal the `not-leader` error of this node, which names the leader
 * @returns the leader's answer
 * @throws HttpError the leader's error
 * @throws RaftError `refusal`, if the leader cannot be reached from here
 */
export async function askLeaderToTransfer(
  refusal: RaftError,
  { clusterId, to, authorization, ca }: TransferRequest,
): Promise<NodeStatus> {
  const headers = authorization === undefined ? {} : { authorization };
  const { id, url } = raftHttpError(refusal).body.leader ?? {};
  if (id === undefined || typeof url !== 'string') throw refusal;
  const isLeader = (options: RequestOptions) => isNodeAt(url, { id, clusterId }, options);
  // `ca` replaces the authorities that Node.js trusts, so it takes an attempt of its own.
  const isSignedByCa = ca !== undefined && (await isLeader({ headers, ca }));
  if (!isSignedByCa && !(await isLeader({ headers }))) throw refusal;
  const query = new URLSearchParams({ forward: 'false', ...(to !== undefined && { to }) });
  let answer: NodeResponse;
  try {
    const options = { method: 'POST', headers, ...(isSignedByCa && { ca }) };
    answer = await askNode(`${url}/leadership/transfer?${query.toString()}`, options, TIMEOUT_MS);
  } catch (cause) {
    const message = `The leader ${id} did not respond. It may have transferred its leadership. Check which node is the leader before you retry.`;
    const details = { outcome: 'unknown', retryable: true } as const;
    throw new HttpError(504, errorBody('deadline', message, details), { cause });
  }
  const { status, body } = answer;
  if (status !== 200) throw new HttpError(status, ErrorBody.parse(body));
  return body as NodeStatus;
}

/** Checks which node answers there: seen from here, an address such as 127.0.0.1 can belong to another node. */
async function isNodeAt(
  url: string,
  { id, clusterId }: z.infer<typeof Identity>,
  options: RequestOptions,
): Promise<boolean> {
  try {
    const status = Identity.parse((await askNode(`${url}/status`, options, TIMEOUT_MS)).body);
    return status.id === id && status.clusterId === clusterId;
  } catch {
    return false;
  }
}

interface NodeResponse {
  readonly status: number;
  readonly body: unknown;
}

/** Sends a request to the HTTP port of another node. `fetch` has no option for an authority. */
async function askNode(
  url: string,
  options: RequestOptions,
  timeoutMs: number,
): Promise<NodeResponse> {
  const { request } = url.startsWith('https:') ? https : http;
  const signal = AbortSignal.timeout(timeoutMs);
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { ...options, agent: false, signal }, resolve)
      .on('error', reject)
      .end();
  });
  return { status: answer.statusCode ?? 502, body: await json(answer) };
}
