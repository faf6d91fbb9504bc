import http, { type IncomingMessage } from 'node:http';
import https, { type RequestOptions } from 'node:https';
import { json } from 'node:stream/consumers';

export interface NodeResponse {
  readonly status: number;
  readonly body: unknown;
}

/** Sends a request to the HTTP port of another node. `fetch` has no option for an authority. */
export async function askNode(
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
