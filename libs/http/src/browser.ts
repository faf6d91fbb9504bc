/** The part that also works in a browser. */
export { badRequest, errorBody, HttpError, startOf } from './http-error.js';
export { checked, invalidRequest } from './invalid-request.js';
export {
  decodePairs,
  EMPTY_BODY_BYTES,
  isEmptyBody,
  parseQuery,
  queryOf,
  type RawQuery,
} from './query.js';
