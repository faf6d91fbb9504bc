import dns from 'node:dns/promises';
import { waitAtMost } from '@quorate/client/internals';

const slowMs = 1000;

/** Tries only the first host name, because Node.js runs two lookups at a time, and the client needs its own. */
export async function hasSlowDns(urls: readonly string[]): Promise<boolean> {
  const hosts = urls.map((url) => new URL(url).hostname);
  const name = hosts.find((host) => !/^(\[.*|[\d.]*)$/.test(host));
  if (name === undefined) return false;
  let isPending = true;
  const end = () => (isPending = false);
  await waitAtMost(slowMs, dns.lookup(name).then(end, end));
  return isPending;
}
