import { readFile } from 'node:fs/promises';
import { createServices, type Services } from '../src/app/services.js';
import { electionFile } from './recorded-election.js';

/** The state of a page that shows the recorded election, without a cluster. */
export async function servicesWithRecording(): Promise<Services> {
  const services = createServices(window, null);
  const recordings = services.recordings;
  await recordings.read(new Blob([await readFile(electionFile)]));
  if (recordings.trouble) throw new Error(recordings.trouble);
  return services;
}
