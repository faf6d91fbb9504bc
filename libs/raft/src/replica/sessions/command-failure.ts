/** Sessions store failures, also in snapshots, so their size is limited. */
const maxNameBytes = 100;
const maxMessageBytes = 1000;
const maxCauseLength = 2000;

/** Begins the name of a failure that has changed nothing. */
export const refusalPrefix = 'QuorateRefusal:';

/** Replaces the result of a command when the state machine threw or the command was skipped. */
export class CommandFailure {
  readonly name: string;
  readonly message: string;
  /** The fields of the error's cause, as JSON. Snapshots do not store them. */
  readonly #cause: string | undefined;

  constructor(name: string, message: string, cause?: unknown) {
    this.#cause = shortJsonOf(cause);
    this.name = firstBytes(name, maxNameBytes);
    this.message = firstBytes(message, maxMessageBytes);
  }

  /** A plain copy of the cause; undefined if there was none, or it was not kept. */
  get cause(): unknown {
    return this.#cause && (JSON.parse(this.#cause) as unknown);
  }
}

/** A cause that cannot be copied must not stop the node. */
function shortJsonOf(cause: unknown): string | undefined {
  try {
    const json = JSON.stringify(cause) as string | undefined;
    return json !== undefined && json.length <= maxCauseLength ? json : undefined;
  } catch {
    return undefined;
  }
}

/** Replaces a kept result that was dropped for its size. */
export const droppedResult = new CommandFailure(
  'QuorateDroppedResult',
  'the command was applied, but its result is no longer kept',
);

/** Cuts only between characters, so that the text is the same after it was stored in a snapshot. */
function firstBytes(text: string, count: number): string {
  const bytes = Buffer.from(text);
  if (bytes.length <= count) return bytes.toString();
  return bytes
    .subarray(0, count)
    .toString()
    .replace(/\uFFFD+$/, '');
}
