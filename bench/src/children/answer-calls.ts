/** The functions that a member's process runs for the benchmark. Each takes at most one argument. */
export type Calls = Record<string, (argument: never) => Promise<unknown>>;

/** A message from a member's process: its address after the start, then one answer to each call. */
export type Answer = { readonly result: unknown } | { readonly error: string };

/** Reports that the member is ready, answers each call of the benchmark, and ends the process with the benchmark. */
export function answerCalls(address: string, calls: Calls): void {
  const send = (answer: Answer) => process.send?.(answer);
  process.on('message', ([name, argument]: [string, never]) => {
    void calls[name]?.(argument).then(
      (result) => send({ result }),
      (error: unknown) => send({ error: String(error) }),
    );
  });
  process.on('disconnect', () => process.exit(0));
  send({ result: address });
}
