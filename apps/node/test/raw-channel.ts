import { once } from 'node:events';
import {
  type ChannelAnswer,
  channelPath,
  type ChannelRequest,
  NodeReport,
} from '@quorate/contract';
import { onTestFinished } from 'vitest';
import { WebSocket } from 'ws';

/** A channel without the rules of the client. It is open until the end of the test. */
export class RawChannel {
  /** The reports that the node has pushed. */
  readonly reports: NodeReport[] = [];
  readonly #waiting = new Map<number, (answer: ChannelAnswer | null) => void>();
  #lastId = 0;

  /** Rejects with the status if the node refuses the upgrade. */
  static async open(url: string, headers: Record<string, string> = {}): Promise<RawChannel> {
    const socket = new WebSocket(url + channelPath, { headers });
    onTestFinished(() => socket.terminate());
    await once(socket, 'open');
    return new RawChannel(socket);
  }

  private constructor(readonly socket: WebSocket) {
    socket.on('message', (bytes: Buffer) => {
      const answer = JSON.parse(bytes.toString()) as ChannelAnswer;
      if (answer.id === 0) this.reports.push(NodeReport.parse(answer.json));
      this.#waiting.get(answer.id)?.(answer);
      this.#waiting.delete(answer.id);
    });
    socket.on('error', () => undefined);
    socket.on('close', () => this.#waiting.forEach((resolve) => resolve(null)));
  }

  /**
   * Resolves with null if the channel closes first.
   * @param line method, path and query
   * @param body an object is sent as JSON
   */
  ask(
    line: string,
    body?: object | string | null,
    cluster?: string,
  ): Promise<ChannelAnswer | null> {
    const [method = '', path = '', query = ''] = line.split(/[ ?]/);
    const id = ++this.#lastId;
    const content = typeof body === 'object' && body !== null ? { json: body } : { body };
    const request: ChannelRequest = { id, method, path, query, cluster, ...content };
    if (this.socket.readyState !== WebSocket.OPEN) return Promise.resolve(null);
    this.socket.send(JSON.stringify(request));
    return new Promise((resolve) => this.#waiting.set(id, resolve));
  }
}
