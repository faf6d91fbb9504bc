import { routes } from '@quorate/services/routes';
import { knownOptions } from '../../../libs/client/src/arguments/known-options.js';

/** The client's methods that take this option. A table of tests compares itself with them, so that it misses no new one. */
export function methodsTaking(option: string): Set<string> {
  const taking = Object.entries(knownOptions).filter(([, { types }]) => types.has(option));
  return new Set(taking.map(([name]) => name));
}

/** The names of the routes that take this query parameter. */
export function routesTaking(parameter: string): Set<string> {
  const taking = Object.entries(routes).filter(
    ([, route]) => 'query' in route && parameter in route.query.shape,
  );
  return new Set(taking.map(([name]) => name));
}
