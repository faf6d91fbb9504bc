import {
  EventBatch,
  MetricsSample,
  type NodeToClient,
  PastMetrics,
  type Resume,
  StatusFrame,
  TraceBatch,
} from '@quorate/contract';
import { openStream, type OnLink } from './stream.js';

export interface Address {
  readonly id: string;
  /** Origin, reachable from this page. */
  readonly url: string;
}

/** The part of a contract schema that is needed to read a message. */
interface Schema<T> {
  safeParse(message: unknown): { success: true; data: T } | { success: false };
}

export interface NodeListener {
  onLink: OnLink;
  onFrame: (frame: StatusFrame) => void;
  onEvents: (batch: EventBatch) => void;
  onMetrics: (sample: MetricsSample, ageMs: number) => void;
  onTrace: (batch: TraceBatch) => void;
  /** A message did not match the contract. */
  onGarbage: (problem: string) => void;
  /** The last known event, requested for every connection. */
  cursor: () => Resume;
}

export interface NodeStream {
  readonly close: () => void;
}

/** Receives the stream of one node and reconnects until it is closed. */
export function listenToNode({ id, url }: Address, listener: NodeListener): NodeStream {
  /** Behind a load balancer, another node may answer. Its messages are not about the node `id`. */
  let isOtherNode = false;
  const { socket, close } = openStream(url, '/health/live', (link, problem, refusal) => {
    isOtherNode = false;
    // The node starts streaming after it has received the last known event.
    if (link === 'open') {
      socket.emit('resume', { ...listener.cursor(), pastMetrics: true });
      socket.emit('trace', true);
    }
    listener.onLink(link, problem, refusal);
  });
  function hear<T>(name: keyof NodeToClient, schema: Schema<T>, take: (message: T) => void): void {
    socket.on(name, (message: unknown) => {
      if (isOtherNode) return;
      const read = schema.safeParse(message);
      if (read.success) take(read.data);
      else listener.onGarbage(`it uses another protocol version: ${name} cannot be read`);
    });
  }
  hear('status', StatusFrame, (frame) => {
    isOtherNode = frame.status.id !== id;
    if (isOtherNode) listener.onLink('closed', `another node responds at ${url}`, 'other-node');
    else listener.onFrame(frame);
  });
  hear('events', EventBatch, listener.onEvents);
  hear('metrics', MetricsSample, (sample) => listener.onMetrics(sample, 0));
  hear('past-metrics', PastMetrics, ({ at, samples }) => {
    for (const sample of samples) listener.onMetrics(sample, at - sample.at);
  });
  hear('trace', TraceBatch, listener.onTrace);
  return { close };
}
