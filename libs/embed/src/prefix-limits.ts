import { type LimitSize, limitSizeAdvice, maxKeyBytes, parseLimitSize } from '@quorate/contract';
import { limitAttributes } from '@quorate/kv';
import { plainOptions } from '@quorate/raft/internals';
import { ConfigError } from '@quorate/settings';
import type { EmbedOptions } from './options.js';

/** All attributes of a member have 4096 bytes. The others need the rest. */
const maxPublishedBytes = 3000;

/**
 * Reads the option `limits`. Sizes must be text, so that the option `limits` of `RaftNode.open`, which has numbers, is not
 * taken for prefixes.
 * @throws ConfigError
 */
export function readPrefixLimits(given: EmbedOptions['limits'] = {}): Map<string, LimitSize> {
  const limits = new Map<string, LimitSize>();
  for (const [prefix, text] of Object.entries<unknown>(plainOptions(given))) {
    if (prefix === '' || Buffer.byteLength(prefix) > maxKeyBytes || /\p{Cs}/u.test(prefix)) {
      throw new ConfigError([`A prefix in limits must have 1 to ${maxKeyBytes} bytes of UTF-8.`]);
    }
    const size = typeof text === 'string' ? parseLimitSize(text) : null;
    if (size === null) {
      throw new ConfigError([`limits['${prefix}'] must be text: ${limitSizeAdvice}.`]);
    }
    limits.set(prefix, size);
  }
  const bytes = Buffer.byteLength(JSON.stringify(limitAttributes(limits)));
  if (bytes <= maxPublishedBytes) return limits;
  throw new ConfigError([
    `limits takes ${bytes} bytes, but a member can publish only ${maxPublishedBytes}. Set some of them with db.setLimit or 'quorate limit set'.`,
  ]);
}
