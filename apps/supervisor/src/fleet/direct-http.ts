import { Agent, request } from 'node:http';
import { buffer } from 'node:stream/consumers';

/**
 * For the members of a local cluster. With `NODE_USE_ENV_PROXY`, `fetch` and the global agent send even loopback
 * requests to `HTTP_PROXY`, which cannot reach this machine's nodes. The settings are those of the global agent.
 */
export const directAgent = new Agent({ keepAlive: true, timeout: 5000 });

/** Enough of `fetch` for requests without a body. */
export function fetchDirectly(
  url: string,
  { method, headers, signal }: RequestInit,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const options = {
      method,
      headers: Object.fromEntries(new Headers(headers)),
      signal: signal ?? undefined,
      agent: directAgent,
    };
    request(url, options, (response) => {
      const { statusCode: status = 502 } = response;
      buffer(response)
        .then((body) => new Response(body.length > 0 ? body : null, { status }))
        .then(resolve, reject);
    })
      .on('error', reject)
      .end();
  });
}
