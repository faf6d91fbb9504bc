// Responds to each job of its parent with a report. It is a program of its own, because it replaces the timers of its process.
import { on } from 'node:events';
import type { Connect } from './applications.js';
import { replaceTimers } from './virtual-globals.js';

export interface Job {
  readonly seed: number;
  /** The URL of a module that exports `connect`. */
  readonly client: string;
  /** Whether to print all events of the run. */
  readonly trace: boolean;
}

const jobs = on(process, 'message', { close: ['disconnect'] }) as AsyncIterable<[Job]>;
replaceTimers();
const { run } = await import('./run.js');
for await (const [{ seed, client, trace }] of jobs) {
  const { connect } = (await import(client)) as { connect: Connect };
  const { report, journal } = await run(seed, connect);
  const story = trace ? `${journal.story.join('\n')}\n` : '';
  process.stdout.write(story, () => process.send?.(report));
}
