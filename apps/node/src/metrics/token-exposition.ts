import type { NodeStatus } from '@quorate/contract';
import { Exposition } from './exposition.js';

/** Where other tokens may be valid than the operator means, in the format of Prometheus. */
export function tokenExposition({
  tokenChecks = [],
  isTokensFileInvalid = false,
  ignoredTokenLines = [],
}: NodeStatus): string {
  const known = tokenChecks.filter(({ tokens }) => tokens !== 'unknown');
  const to = new Exposition();
  to.gauges(
    'quorate_peer_tokens_differ',
    '1 if the peer has other tokens than this node, or none. Missing while that is not known.',
    'peer',
    Object.fromEntries(known.map(({ id, tokens }) => [id, Number(tokens !== 'same')])),
  );
  to.gauge(
    'quorate_tokens_file_invalid',
    '1 while this node cannot use its changed tokens file, and keeps its former tokens.',
    Number(isTokensFileInvalid),
  );
  to.gauge(
    'quorate_tokens_line_ignored',
    '1 while a line of the tokens file gives no access, because of a slip.',
    Number(ignoredTokenLines.length > 0),
  );
  return to.toString();
}
