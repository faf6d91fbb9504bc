import { connect } from '@quorate/client';
import type { ClientToken } from '@quorate/http';

const timeoutMs = 2000;

/**
 * The addresses to use of a repeated `--url`. The last one may be meant to override another cluster, such as that of
 * an alias, and a client would take whichever cluster answers first.
 */
export async function urlsOfOneCluster(
  all: readonly string[],
  last: readonly string[],
  token: ClientToken,
  warn: (text: string) => void,
): Promise<readonly string[]> {
  const earlier = all.filter((url) => !last.includes(url));
  if (earlier.length === 0) return all;
  const [own, ...others] = await Promise.all([
    clusterAt(last, token),
    ...earlier.map((url) => clusterAt([url], token)),
  ]);
  if (own === null) {
    warn('The last --url shows no cluster, so the command also tries the earlier ones.');
  } else if (others.some((other) => other !== null && other !== own)) {
    warn('--url names different clusters. Only its last value counts.');
    return last;
  }
  return [...last, ...earlier];
}

async function clusterAt(urls: readonly string[], token: ClientToken): Promise<string | null> {
  const client = connect(urls, { token, timeoutMs, discover: false });
  try {
    return (await client.status()).clusterId;
  } catch {
    return null;
  } finally {
    await client.close();
  }
}
