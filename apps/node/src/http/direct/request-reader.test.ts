import { createServer, type IncomingMessage } from 'node:http';
import { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { fc, test } from '../../../../../vitest.properties.js';
import { RequestReader } from './request-reader.js';

const read = (request: string) => new RequestReader().read(Buffer.from(request, 'latin1'));
const get = (url: string, headers = '') => `GET ${url} HTTP/1.1\r\nHost: a\r\n${headers}\r\n`;
const put = (length: string, body: string) =>
  `PUT /kv/a HTTP/1.1\r\nHost: a\r\nContent-Length: ${length}\r\n\r\n${body}`;

describe('a simple request', () => {
  it('has its headers by name, the decoded path, and the body', () => {
    const request =
      'PUT /kv/a%2Fb%20c?x=%31 HTTP/1.1\r\nHost:a\r\nX-Two: 1  2 \t\r\nContent-Length: 2';
    const { body, ...rest } = read(`${request}\r\n\r\nhi`)!;
    expect(rest).toEqual({
      method: 'PUT',
      url: '/kv/a%2Fb%20c?x=%31',
      path: '/kv/a/b c',
      headers: { host: 'a', 'x-two': '1  2', 'content-length': '2' },
    });
    expect(String(body)).toBe('hi');
  });

  it('keeps its body when the received bytes are overwritten', () => {
    const bytes = Buffer.from(put('2', 'hi'));
    const request = new RequestReader().read(bytes);
    bytes.fill(0);
    expect(String(request?.body)).toBe('hi');
  });

  it('is read with its own headers, even if they are as long as those of the previous one', () => {
    const reader = new RequestReader();
    const next = (headers: string) => reader.read(Buffer.from(get('/', headers)))?.headers;
    expect(next('X: 1\r\n')).toEqual({ host: 'a', x: '1' });
    expect(next('X: 1\r\n')).toEqual({ host: 'a', x: '1' });
    expect(next('X: 2\r\n')).toEqual({ host: 'a', x: '2' });
  });
});

it.each([
  ['is incomplete', get('/kv/a').slice(0, -1)],
  ['has a shorter body than announced', put('3', 'hi')],
  ['is followed by another one', get('/kv/a') + get('/kv/b')],
  ['has a body without a length', put('0', 'hi')],
  ['has an invalid length', put('+2', 'hi')],
  ['has a length in hexadecimal', put('0x2', 'hi')],
  ['is a GET with a body', put('2', 'hi').replace('PUT', 'GET')],
  ['repeats a header', get('/kv/a', 'host: b\r\n')],
  ['continues a header on the next line', get('/kv/a', 'x: 1\r\n 2\r\n')],
  ['has a space before the colon', get('/kv/a', 'x : 1\r\n')],
  ['has a line end without a carriage return', get('/kv/a', 'x: 1\n')],
  ['has a control character', get('/kv/a', 'x: \u0000\r\n')],
  ['has a body in chunks', get('/kv/a', 'transfer-encoding: chunked\r\n')],
  ['waits for permission to send its body', get('/kv/a', 'expect: 100-continue\r\n')],
  ['offers an upgrade', get('/kv/a', 'upgrade: h2c\r\n')],
  ['closes the connection', get('/kv/a', 'connection: close\r\n')],
  ['has no host', get('/kv/a').replace('Host', 'Other')],
  ['has HTTP/1.0', get('/kv/a').replace('1.1', '1.0')],
  ['has a path that is not percent-encoded UTF-8', get('/kv/%ff')],
  ['has a whole URL', get('http://a/kv/a')],
  ['has another method', get('/kv/a').replace('GET', 'PATCH')],
  ['has more than 8 KiB of headers', get('/kv/a', `x: ${'1'.repeat(8192)}\r\n`)],
])('Node.js reads a request that %s', (_what, request) => {
  expect(read(request)).toBeNull();
});

describe('compared with Node.js', () => {
  const piece = fc.constantFrom(
    ...['GET', 'PUT', 'DELETE', 'POST', ' ', '/kv/a', '/kv/%41?b=%2f', 'HTTP/1.1', '\r\n', '\n'],
    ...['host: a', 'Content-Length: 2', 'content-length: 0', 'content-length:2 ', 'Connection:'],
    ...['keep-alive', 'close', 'Transfer-Encoding: chunked', 'x:', '\t', '\r', ',', 'hi', '\u00e9'],
  );
  /** Simple requests with a few changes, of which many are still simple. */
  const request = fc
    .tuple(
      fc.constantFrom(get('/kv/a'), get('/kv/a?b', 'x: 1, 2\r\n'), put('2', 'hi'), put('0', '')),
      fc.array(fc.tuple(fc.nat(80), fc.nat(4), piece), { maxLength: 3 }),
    )
    .map(([simple, changes]) =>
      changes.reduce(
        (text, [at, removed, added]) => text.slice(0, at) + added + text.slice(at + removed),
        simple,
      ),
    );

  test.prop([request], { numRuns: 2000 })('a simple request has the same meaning', async (sent) => {
    const ours = read(sent);
    if (ours === null) return;
    const { incoming, body } = await readByNode(sent);
    const { method, url, headers } = incoming;
    expect({ method, url, headers, body }).toEqual({
      method: ours.method,
      url: ours.url,
      headers: ours.headers,
      body: ours.body.toString('latin1'),
    });
  });
});

/** Rejects if Node.js refuses the request. */
function readByNode(sent: string): Promise<{ incoming: IncomingMessage; body: string }> {
  return new Promise((resolve, reject) => {
    const server = createServer((incoming) => {
      incoming.setEncoding('latin1');
      void text(incoming).then((body) => resolve({ incoming, body }), reject);
    });
    server.on('clientError', reject);
    const connection = new Duplex({
      read: () => undefined,
      write: (answer) => reject(new Error(`Node.js answers at once: ${answer}`)),
    });
    server.emit('connection', connection);
    connection.push(Buffer.from(sent, 'latin1'));
  });
}
