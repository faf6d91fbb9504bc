/** An embedded node has not started, and has left nothing open. The message says what to change. */
export class StartError extends Error {
  override readonly name = 'StartError';
}
