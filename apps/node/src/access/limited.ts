import { Reflector } from '@nestjs/core';
import { outsideLimits } from '@quorate/services';

/** What a token with limits can get from a route, as the OpenAPI document says it. */
export const limitedUses = {
  /** The route passes the caller to its service. */
  checked: 'A limited token can use only its own part.',
  /** The route shows no key, lock, state or value, and changes none. */
  allowed: 'A limited token can use it.',
  refused: 'A limited token is refused.',
};
export type LimitedUse = keyof typeof limitedUses;

/** The decision of a route. The guard refuses a limited token at a route without one. */
export const ForLimited = Reflector.createDecorator<LimitedUse | undefined>();

export const notForLimited = outsideLimits(
  'Your token is limited to prefixes, and this request is about the whole cluster. Use a token without limits.',
);
