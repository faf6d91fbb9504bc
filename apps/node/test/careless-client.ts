import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { ErrorBody } from '@quorate/contract';
import type { HeavyRequest } from './heavy-requests.js';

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
