import { KvStateMachine } from '@quorate/kv';
import { inMemory, RaftNode, type RaftNodeOptions } from '@quorate/raft';
import { onTestFinished } from 'vitest';
import { memoryOfProcess, planMemory } from '../../config/memory.js';
import { createServices } from '../../services/services.js';
import { directClient } from '../direct-client.js';

/** A node in memory with its services and its client, until the end of the test. */
export async function openNode(options: Partial<RaftNodeOptions<never>> = {}) {
  const store = new KvStateMachine();
  const node = await RaftNode.open({ ...inMemory(), ...options, stateMachine: store });
  const memory = planMemory(memoryOfProcess());
  const services = createServices(node, store, { timing: node.status.timing, memory });
  const db = directClient(services);
  onTestFinished(() => node.close());
  return { node, services, db };
}
