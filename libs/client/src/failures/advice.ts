// What a user can do about the usual mistakes. Other interfaces add only the names of their own options.

const httpPort = "the node's HTTP port (8000 by default)";

export function wrongUrlAdvice(path: string): string {
  return path === ''
    ? `This may be the dashboard's port. Use ${httpPort}.`
    : `Check its path ${path}: the URL of a node has no path, except for the prefix of a proxy.`;
}
