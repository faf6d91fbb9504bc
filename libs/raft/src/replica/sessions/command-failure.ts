/** Sessions store failures, also in snapshots, so their size is limited. */
const maxNameBytes = 100;
const maxMessageBytes = 1000;

/** Begins the name of a failure that has changed nothing. */
export const refusalPrefix = 'QuorateRefusal:';

/** Replaces the result of a command when the state machine threw or the command was skipped. */
export class CommandFailure {
  readonly name: string;
  readonly message: string;

  constructor(name: string, message: string) {
    this.name = firstBytes(name, maxNameBytes);
    this.message = firstBytes(message, maxMessageBytes);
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
