/** The header in which a node repeats the id of the request that it answers. */
export const requestIdHeader = 'quorate-request';

/**
 * The header `Accept` of a request with this id. A header of our own would fail in a browser, unless each node and
 * proxy allowed it. The first range is for a proxy that takes the parameter for a demand.
 */
export function acceptWithId(id: string): string {
  return `*/*, */*; request=${id}`;
}

export function requestIdIn(accept = ''): string | undefined {
  return /; ?request=(\w{1,64})\b/.exec(accept)?.[1];
}
