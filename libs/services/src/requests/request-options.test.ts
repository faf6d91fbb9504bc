import { expectTypeOf, it } from 'vitest';
import type { WatchService } from '../watch/watch-service.js';
import type { RequestOptions } from './request-options.js';

// The type check of `npm test` evaluates these assertions.
it('a service call that omits the caller does not compile', () => {
  type WatchArguments = Parameters<WatchService['prepare']>;
  expectTypeOf<Omit<RequestOptions, 'caller'>>().not.toExtend<RequestOptions>();
  expectTypeOf<[query: WatchArguments[0]]>().not.toExtend<WatchArguments>();
});
