import { connect } from '@quorate/client';
import type { NodeStatus } from '@quorate/contract';
import type { ClientToken } from '@quorate/http';

const timeoutMs = 2000;

/**
 * The addresses to use of a repeated `--url`. The last one may be meant to override another cluster, such as that of
 * an alias. So an earlier one counts only if its node is known to be in the same cluster.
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
    statusAt(last, token),
    ...earlier.map((url) => statusAt([url], token)),
  ]);
  const isSameCluster = (other: NodeStatus) =>
    own ? other.clusterId === own.clusterId : hasMemberAt(other, last);
  if (others.some((other) => other && !isSameCluster(other))) {
    warn(
      'An earlier --url may name another cluster than the last one, and is ignored. To use all addresses, join them with commas.',
    );
  }
  return [...last, ...earlier.filter((_, at) => others[at] && isSameCluster(others[at]))];
}

function hasMemberAt({ members }: NodeStatus, urls: readonly string[]): boolean {
  const origins = new Set(urls.map((url) => new URL(url).origin));
  return members.some(
    ({ url }) => url !== null && URL.canParse(url) && origins.has(new URL(url).origin),
  );
}

async function statusAt(urls: readonly string[], token: ClientToken): Promise<NodeStatus | null> {
  const client = connect(urls, { token, timeoutMs, discover: false });
  try {
    return await client.status();
  } catch {
    return null;
  } finally {
    await client.close();
  }
}
