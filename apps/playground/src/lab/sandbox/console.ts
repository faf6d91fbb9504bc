/** The output of the call that is being recorded; null while the console is muted. */
let recording: { text: string; readonly limit: number } | null = null;

/** A search calls a function many thousands of times, so nothing may reach the browser's console. */
export function muteConsole(target: object): void {
  for (const name of Object.keys(target)) Reflect.set(target, name, print);
  Reflect.set(target, 'assert', (holds: unknown, ...values: unknown[]) => {
    if (!holds) print('Assertion failed:', ...values);
  });
}

/** Returns the first `limit` characters that `call` prints to the muted console. */
export function outputOf(call: () => unknown, limit: number): string {
  recording = { text: '', limit };
  try {
    call();
  } catch {
    // The verdict reports the error, and the output before it still helps.
  }
  const text = recording.text.trimEnd();
  recording = null;
  return text.length > limit ? `${text.slice(0, limit)}…` : text;
}

function print(...values: unknown[]): void {
  if (recording === null || recording.text.length > recording.limit + 1) return;
  recording.text += `${values.map(textOf).join(' ')}\n`;
}

function textOf(value: unknown): string {
  const isData: boolean = typeof value === 'object' && !(value instanceof Error);
  if (!isData) return String(value);
  try {
    return JSON.stringify(value, (_, part: unknown) =>
      part instanceof Set || part instanceof Map ? [...part] : part,
    );
  } catch {
    return '[not serializable]';
  }
}
