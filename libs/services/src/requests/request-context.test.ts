import { expectTypeOf, it } from 'vitest';
import type { RequestContext } from './request-context.js';

// The type check of `npm test` evaluates this assertion.
it('a context that omits the caller does not compile', () => {
  expectTypeOf<Omit<RequestContext, 'caller'>>().not.toExtend<RequestContext>();
});
