/** A request whose bytes arrived together. */
export interface DirectRequest {
  readonly method: string;
  /** Path and query, as sent. */
  readonly url: string;
  /** The decoded path. */
  readonly path: string;
  /** By name, in lower case. */
  readonly headers: Headers;
  readonly body: Buffer;
}

type Headers = Readonly<Record<string, string | undefined>>;

const MAX_HEAD = 8 * 1024;
const EMPTY_LINE = '\r\n\r\n';
const noBody = Buffer.alloc(0);

const requestLine = /^(GET|PUT|POST|DELETE) (\/[\w\-.~!$&'()*+,;=:@/?%]*) HTTP\/1\.1\r\n/;
const headerLine = /([\w!#$%&'*+\-.^`|~]+):([\t\x20-\x7e]*)\r\n/y;

/** These ask for more than an answer on a connection that stays open. */
const specialHeaders: ReadonlySet<string> = new Set([
  'expect',
  'te',
  'trailer',
  'transfer-encoding',
  'upgrade',
]);

/** Reads the simple requests of one connection. */
export class RequestReader {
  /** The header lines of the last request. Most clients always send the same ones. */
  #lines = '';
  #headers: Headers | null = null;

  /**
   * Returns null unless the bytes are exactly one complete request whose meaning is beyond doubt. Node.js has to read
   * all others. So this need not know all of HTTP, and cannot misread what it does not know. The caller may
   * overwrite the bytes afterwards.
   */
  read(bytes: Buffer): DirectRequest | null {
    const head = bytes.toString('latin1', 0, MAX_HEAD);
    const end = head.indexOf(EMPTY_LINE);
    const line = end === -1 ? null : requestLine.exec(head);
    if (line === null) return null;
    const [first, method, url] = line as unknown as [string, string, string];
    const headers = this.#read(head.slice(first.length, end + 2));
    if (headers === null) return null;
    const length = bytes.length - end - EMPTY_LINE.length;
    if (length !== bodyLength(method, headers['content-length'])) return null;
    const body = length === 0 ? noBody : Buffer.from(bytes.subarray(-length));
    const path = decodedPath(url);
    return path === null ? null : { method, url, path, headers, body };
  }

  #read(lines: string): Headers | null {
    if (lines !== this.#lines) {
      this.#headers = readHeaders(lines);
      this.#lines = lines;
    }
    return this.#headers;
  }
}

function readHeaders(lines: string): Headers | null {
  const headers: Record<string, string> = {};
  headerLine.lastIndex = 0;
  while (headerLine.lastIndex < lines.length) {
    const line = headerLine.exec(lines);
    if (line === null) return null;
    const [, given, value] = line as unknown as [string, string, string];
    const name = given.toLowerCase();
    // Node.js joins headers with the same name, or ignores all but one of them.
    if (name in headers || specialHeaders.has(name)) return null;
    headers[name] = value.trim();
  }
  const { host, connection = 'keep-alive' } = headers;
  return host !== undefined && connection.toLowerCase() === 'keep-alive' ? headers : null;
}

/** Returns -1 if the length is invalid. */
function bodyLength(method: string, header: string | undefined): number {
  if (header === undefined) return 0;
  if (!/^\d{1,9}$/.test(header)) return -1;
  return method === 'GET' && header !== '0' ? -1 : Number(header);
}

function decodedPath(url: string): string | null {
  const query = url.indexOf('?');
  const path = query === -1 ? url : url.slice(0, query);
  if (!path.includes('%')) return path;
  try {
    return decodeURIComponent(path);
  } catch {
    return null;
  }
}
