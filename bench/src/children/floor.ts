import { once } from 'node:events';
import { constants, mkdtempSync, openSync, write } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { offsetOf, preallocated } from '../disk.js';
import { type Load, measureCalls, value } from '../load/load.js';
import { answerCalls } from './answer-calls.js';

/** The least that a member must do for a replicated write: one synced write, and one message each way. */
const dir = mkdtempSync(join(process.env.CLUSTER_DIR ?? '', 'member-'));
const file = openSync(preallocated(dir), constants.O_WRONLY | constants.O_DSYNC);
const entry = Buffer.from(value);
let writes = 0;

function store(bytes: Buffer, onStored: () => void): void {
  write(file, bytes, 0, bytes.length, offsetOf(writes++, entry.length), (error) => {
    if (error) throw error;
    onStored();
  });
}

// A member sends back what it has stored or committed. So a sender only counts bytes, and messages
// need no format.
const server = createServer({ noDelay: true }, (sender) => {
  sender.on('data', (bytes: Buffer) => {
    const respond = () => sender.write(bytes);
    if (followers.length === 0) store(bytes, respond);
    else void replicate().then(respond);
  });
});
await once(server.listen(0, '127.0.0.1'), 'listening');

let followers: Socket[] = [];
let sentBytes = 0;
let storedBytes = 0;
let commit = (): void => undefined;

/** Resolves when two of the three members have stored the entry. For one caller at a time. */
function replicate(): Promise<void> {
  sentBytes += entry.length;
  for (const follower of followers) follower.write(entry);
  store(entry, () => {
    storedBytes += entry.length;
    commitIfStored();
  });
  return new Promise((resolve) => (commit = resolve));
}

function commitIfStored(): void {
  const progress = [storedBytes, ...followers.map(({ bytesRead }) => bytesRead)];
  if (progress.filter((bytes) => bytes === sentBytes).length >= 2) commit();
}

const calls = {
  leads: () => Promise.resolve(followers.length > 0),
  write: replicate,
  measure: (load: Load) => measureCalls({ set: replicate, get: () => Promise.resolve(null) }, load),
  lead(ports: string[]) {
    followers = ports.map((port) => connect(Number(port), '127.0.0.1'));
    for (const follower of followers) follower.setNoDelay().on('data', commitIfStored);
    return replicate();
  },
};
export type FloorCalls = typeof calls;
answerCalls(String((server.address() as AddressInfo).port), calls);
