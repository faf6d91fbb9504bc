import { serveNode } from '@quorate/node/server';
import { type Command, memoryLog, memoryNetwork, memorySnapshots, RaftNode } from '@quorate/raft';
import { freePorts, until } from '@quorate/test-kit';
import { quorateAt } from './quorate.js';

const ignore = () => undefined;
export const logger = { info: ignore, warn: ignore, error: ignore };

/** A state machine that keeps the text of each command. */
export class Texts {
  all: string[] = [];

  constructor(private readonly stored: (text: string) => string = String) {}

  apply({ data }: Command): void {
    this.all.push(this.stored(Buffer.from(data).toString()));
  }

  snapshot(): Iterable<Uint8Array> {
    return this.all.map((text) => Buffer.from(text));
  }

  restore() {
    const all: string[] = [];
    return {
      write: (chunk: Uint8Array) => void all.push(Buffer.from(chunk).toString()),
      finish: () => void (this.all = all),
    };
  }
}

/** Starts n1, n2 and n3 without the store, each with a server. */
export async function startCustomCluster(machineOf: (id: string) => Texts) {
  const [network, port] = [memoryNetwork(), await freePorts(3)];
  const initialMembers = ['n1', 'n2', 'n3'].map((id) => ({ id, address: `${id}:1` }));
  const urls = initialMembers.map((_, at) => `http://127.0.0.1:${port + at}`);
  const nodes = await Promise.all(
    initialMembers.map(async ({ id, address }, at) => {
      const node = await RaftNode.open({
        id,
        initialMembers,
        stateMachine: machineOf(id),
        log: memoryLog(),
        snapshots: memorySnapshots(),
        transport: network.transport(address),
        foundingWaitMs: 0,
      });
      await serveNode(node, { variables: { HTTP_SERVER_PORT: `${port + at}` }, logger });
      return node;
    }),
  );
  const quorate = (line: string) => quorateAt(urls[0]!, [...line.split(' '), '--timeout=100s']);
  await until('all members have published their URLs', async () => {
    const { output } = await quorate('members');
    return urls.every((url) => output.includes(url));
  });
  return {
    urls,
    quorate,
    add: (text: string) => nodes[0]!.propose(Buffer.from(text), { timeoutMs: 100_000 }),
    close: async () => {
      await Promise.all(nodes.map((node) => node.close()));
    },
  };
}
