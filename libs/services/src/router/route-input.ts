import { NoQuery } from '@quorate/contract';
import { checked } from '@quorate/http';
import type { Route } from './routes.js';

export interface RouteInput {
  readonly query: unknown;
  readonly params: unknown;
  readonly body: unknown;
}

/**
 * Checks the input of a request, over HTTP or as an object. A route without a schema for its query
 * takes no parameters. A path or body without a schema stays as it is.
 * @throws HttpError 400
 */
export function checkedInput(
  schemas: Pick<Route, keyof RouteInput>,
  { query, params, body }: RouteInput,
): RouteInput {
  return {
    query: checked(query, schemas.query ?? NoQuery),
    params: schemas.params === undefined ? params : checked(params, schemas.params),
    body: schemas.body === undefined ? body : checked(body, schemas.body),
  };
}
