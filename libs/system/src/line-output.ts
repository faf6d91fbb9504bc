import type { Writable } from 'node:stream';

/** Maximum number of characters that are buffered while the stream accepts no output. */
const maxBuffered = 256 * 1024;

/** The used parts of `process.stdout`. `_handle` is not public, but nothing else makes a terminal non-blocking. */
interface LineStream extends Pick<Writable, 'write' | 'writableLength' | 'once'> {
  readonly isTTY?: boolean;
  readonly _handle?: { setBlocking?(isBlocking: boolean): void };
}

/**
 * Writes lines to a terminal or pipe and never waits for it. After Ctrl-S or on a stalled ssh session, it may
 * accept no output for hours. Lines that exceed the buffer are dropped and counted.
 * Node.js writes to a file synchronously, so a file on a hanging disk does block the process.
 */
export class LineOutput {
  #dropped = 0;

  /** @param resumed called with the number of dropped lines when the stream accepts output again */
  constructor(
    private readonly stream: LineStream,
    private readonly resumed: (dropped: number) => void,
  ) {
    // By default, each write to a terminal blocks the whole process.
    if (stream.isTTY) stream._handle?.setBlocking?.(false);
  }

  write(line: string): void {
    if (this.stream.writableLength <= maxBuffered) {
      this.stream.write(line);
      return;
    }
    if (this.#dropped === 0) this.stream.once('drain', () => this.#resume());
    this.#dropped++;
  }

  #resume(): void {
    const dropped = this.#dropped;
    this.#dropped = 0;
    this.resumed(dropped);
  }
}
