import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { ErrorBody, isCarried, maxChannelRequestBytes } from '@quorate/contract';
import type { HeavyRequest } from './heavy-requests.js';
import { RawChannel } from './raw-channel.js';

export const habits = ['reads', 'reads late', 'never reads', 'stops sending', 'vanishes'] as const;
export type Habit = (typeof habits)[number];

/** How long a slow client does nothing, and a stream is read. */
const PAUSE_MS = 2000;

/** Sends a request on a new connection. Returns `result`, `left`, or the status, code and outcome of its refusal. */
export async function ask(
  url: string,
  { line, body, isStream = false }: Omit<HeavyRequest, 'maxCopies'>,
  habit: Habit,
): Promise<string> {
  const [method, path] = line.split(' ');
  const headers = { 'content-type': 'application/json', 'content-length': body?.length ?? 0 };
  const sent = request(`${url}${path}`, { method, headers, agent: false });
  sent.on('error', () => undefined);
  try {
    if (habit === 'stops sending' && body !== undefined) {
      sent.write(body.subarray(0, -1));
      return await sleep(PAUSE_MS, 'left');
    }
    sent.end(body);
    if (habit === 'vanishes') {
      await once(sent, 'finish');
      sent.socket?.resetAndDestroy();
      return 'left';
    }
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    answer.on('error', () => undefined);
    if (answer.statusCode !== 200) {
      const { code, outcome } = ErrorBody.parse(JSON.parse(await text(answer)));
      return `${answer.statusCode} ${code} ${outcome}`;
    }
    if (habit === 'never reads') return await sleep(PAUSE_MS, 'left');
    if (habit === 'reads late') await sleep(PAUSE_MS);
    answer.resume();
    await (isStream ? sleep(PAUSE_MS) : finished(answer));
    return 'result';
  } catch (error) {
    return `no answer: ${String(error)}`;
  } finally {
    sent.destroy();
  }
}

export function fitsChannel({ line, body }: HeavyRequest): boolean {
  const [method = '', path = ''] = line.split(/[ ?]/);
  return isCarried(method, path) && (body?.length ?? 0) < maxChannelRequestBytes;
}

/** Like `ask`, for many requests at once on a new channel. It can also return `declined` and `closed`. */
export async function askOnChannel(
  url: string,
  lines: readonly string[],
  body: Buffer | undefined,
  habit: Habit,
): Promise<string[]> {
  const channel = await RawChannel.open(url).catch(() => null);
  if (channel === null) return ['closed'];
  const { socket } = channel;
  const content =
    lines[0] === 'POST /batch' ? (JSON.parse(String(body)) as object) : body?.toString();
  if (habit === 'reads late' || habit === 'never reads') socket.pause();
  const answers = Promise.all(lines.map((line) => channel.ask(line, content)));
  if (habit === 'stops sending') {
    socket.send('x'.repeat(maxChannelRequestBytes - 1), { fin: false });
  }
  if (habit !== 'reads' && habit !== 'vanishes') await sleep(PAUSE_MS);
  if (habit === 'vanishes' || habit === 'never reads') {
    socket.terminate();
    return ['left'];
  }
  socket.resume();
  const endings = (await answers).map((answer) => {
    if (answer?.status === undefined) return answer === null ? 'closed' : 'declined';
    if (answer.status === 200) return 'result';
    const { code, outcome } = ErrorBody.parse(answer.json);
    return `${answer.status} ${code} ${outcome}`;
  });
  socket.terminate();
  return endings;
}
