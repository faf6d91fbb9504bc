import { withoutFinalDot } from '@quorate/http';
import { isHost } from './address.js';

/** Returns the host names in a list, and a warning for each item that is not a host name. */
export function allowedHostsIn(items: readonly string[]): {
  readonly hosts: readonly string[];
  readonly warnings: readonly string[];
} {
  const hosts = items.map(hostOf).filter(isHost);
  const warnings = items
    .filter((item) => !isHost(hostOf(item)))
    .map(
      (item) =>
        `QUORATE_ALLOWED_HOSTS has '${item}', which is not a host name and has no effect. Write each name in full, for example quorate.example.`,
    );
  return { hosts, warnings };
}

/** Accepts whole addresses: `http://quorate:8000/` and `quorate:8000` mean `quorate`. */
function hostOf(item: string): string {
  const url = item.includes('://') ? item : `http://${item}`;
  return URL.canParse(url)
    ? withoutFinalDot(new URL(url).hostname).replace(/^\[(.*)\]$/, '$1')
    : item;
}
