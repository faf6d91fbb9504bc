import { unescape } from 'node:querystring';

/** `/nodes/n1/status` is `/status` of n1. */
export const proxiedPath = /^\/nodes\/([^/]+)(\/.*)$/;
/** What the dashboard links to. These paths change nothing. */
const linkedPath = /^\/nodes\/[\w.-]+\/(metrics|openapi\.json|docs|docs\/swagger-ui\.(js|css))$/;

/**
 * Whether a GET request must prove that it comes from an allowed origin. A request to a node must,
 * because some of its GET routes write. Linked paths are exempt, because over plain HTTP a link
 * carries no evidence of its origin.
 */
export function needsOriginCheck(url: string): boolean {
  return proxiedPath.test(url) && !linkedPath.test(url);
}

/**
 * Whether a GET request names `/set`, `/remove` or `/join` of a node, in any spelling. A path with
 * `..` counts too, because a reverse proxy in front of the node may resolve it.
 */
export function isWritingGet(url: string): boolean {
  const path = unescape(url.replace(/\?.*/, ''));
  return /^\/nodes\/[^/]+\/([/.]*(set|remove|join)\b|(.*\/)?\.\.\/)/is.test(path);
}

/** A URL below the address of a node. Neither `//host` nor `..` in the path leads anywhere else. */
export function below(node: URL, path: string): URL {
  const target = new URL(node.origin + path);
  target.pathname = node.pathname.replace(/\/$/, '') + target.pathname;
  return target;
}
