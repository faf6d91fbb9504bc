import type { WatchEvent as SentEvent } from '@quorate/contract';
import { vi } from 'vitest';

export const textOf = (event: SentEvent) =>
  `event: ${event.type}\ndata: ${JSON.stringify(event)}\n${'index' in event ? `id: ours:${event.index}\n` : ''}\n`;
export const reset = (index: number) =>
  textOf({ type: 'reset', index, reason: 'start', items: [], locks: [] });

/** The node's end of a stream. */
export class Stream {
  isOpen = true;
  #control!: ReadableStreamDefaultController<Uint8Array>;
  readonly response = new Response(
    new ReadableStream<Uint8Array>({
      start: (control) => void (this.#control = control),
      cancel: () => void (this.isOpen = false),
    }),
    { headers: { 'content-type': 'text/event-stream' } },
  );

  constructor(readonly query: URLSearchParams) {}

  write(text: string | Uint8Array): void {
    this.#control.enqueue(Buffer.from(text));
  }

  end(): void {
    this.isOpen = false;
    this.#control.close();
  }

  /** Writes, and lets the client read. */
  async send(text: string | Uint8Array): Promise<void> {
    this.write(text);
    await vi.advanceTimersByTimeAsync(10);
  }

  /** Ends, and lets the client connect again. */
  async cut(): Promise<void> {
    this.end();
    await vi.advanceTimersByTimeAsync(1000);
  }
}

/** Runs a loop. `ended` resolves with its error, if it has one. */
export async function collect<T>(loop: AsyncIterable<T>) {
  const seen: T[] = [];
  const ended = (async () => {
    for await (const one of loop) seen.push(one);
  })().catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(10);
  return { seen, ended };
}
