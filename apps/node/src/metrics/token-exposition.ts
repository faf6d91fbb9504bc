import type { TokenCheck } from '@quorate/contract';
import { Exposition } from './exposition.js';

/** Which members have other tokens than this node, in the format of Prometheus. */
export function tokenExposition(checks: readonly TokenCheck[] = []): string {
  const known = checks.filter(({ tokens }) => tokens !== 'unknown');
  const to = new Exposition();
  to.gauges(
    'quorate_peer_tokens_differ',
    '1 if the peer has other tokens than this node, or none. Missing while that is not known.',
    'peer',
    Object.fromEntries(known.map(({ id, tokens }) => [id, Number(tokens !== 'same')])),
  );
  return to.toString();
}
