import dns, { type LookupOptions } from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { networkInterfaces } from 'node:os';
import { onTestFinished, vi } from 'vitest';

export const hasIpv6 = Object.values(networkInterfaces())
  .flat()
  .some((each) => each?.address === '::1');

const addresses = [
  { address: '127.0.0.1', family: 4 },
  { address: '::1', family: 6 },
];

/** Until the test ends, `localhost` has two addresses in this process, as it has on most laptops. */
export function useDualLocalhost(): void {
  const [lookup, lookupAsync] = [dns.lookup, dns.promises.lookup];
  const withCallback = (host: string, ...rest: [LookupOptions, (...result: unknown[]) => void]) => {
    if (host === 'localhost' && rest[0].all) process.nextTick(rest[1], null, addresses);
    else lookup(host === 'localhost' ? '127.0.0.1' : host, ...rest);
  };
  const withPromise = (host: string, options: LookupOptions) =>
    host === 'localhost' ? Promise.resolve(addresses) : lookupAsync(host, options);
  const spies = [
    vi.spyOn(dns, 'lookup').mockImplementation(withCallback as typeof lookup),
    vi.spyOn(dns.promises, 'lookup').mockImplementation(withPromise as typeof lookupAsync),
  ];
  syncBuiltinESMExports();
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  });
}
