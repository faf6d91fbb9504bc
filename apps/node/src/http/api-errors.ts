import { applyDecorators } from '@nestjs/common';
import { ApiResponse } from '@nestjs/swagger';
import { ConditionFailedBody, ErrorBody } from '@quorate/contract';

const descriptions = {
  400: 'A parameter, header or body is wrong. The message names it.',
  401: 'The token is missing, or the node does not know it.',
  403: 'The host or the origin is not allowed, or the role or the limits of the token do not suffice.',
  404: 'What the request names does not exist.',
  408: 'The request did not arrive completely in time.',
  409: 'The state of the node or cluster does not allow this.',
  412: 'The condition `If-Match` or `If-None-Match` does not hold.',
  413: 'A key, value or body is too large.',
  415: 'The route does not take this content type.',
  421: 'This node is not the leader, and has not passed the request on. Or the request names another cluster.',
  422: 'The node to add cannot be reached, or the idempotency key belongs to another write.',
  429: 'The node is overloaded. See `Retry-After`.',
  431: 'The URL or the headers are too long.',
  503: 'The node cannot serve now, for example because there is no leader. See `outcome`.',
  504: 'There was no answer in time. See `outcome`.',
  507: 'The store is full. The message has its use and its quota. Nothing was changed.',
};

export type ErrorStatus = keyof typeof descriptions;

/** The error statuses of every call that may need the leader. */
export const clusterErrors = [409, 421, 503, 504] as const;

/** Adds these answers of a route to the OpenAPI document. */
export function ApiErrors(...statuses: readonly ErrorStatus[]): MethodDecorator {
  return applyDecorators(
    ...statuses.map((status) =>
      ApiResponse({
        status,
        description: descriptions[status],
        standardSchema: status === 412 ? ConditionFailedBody : ErrorBody,
      }),
    ),
  );
}
