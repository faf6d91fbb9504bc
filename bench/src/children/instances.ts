import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@quorate/client';
import { Etcd3 } from 'etcd3';
import { Agent, Dispatcher, setGlobalDispatcher } from 'undici';
import { answerCalls } from './answer-calls.js';

// Instances of an application. Each has its own client and connections, keeps a key under a lease, and watches its service.

const urls = (process.env.URLS ?? '').split(',');
const instancesPerService = 10;
const counts = { registered: 0, lost: 0 };

/** Writes the key under a new lease. */
type Register = (key: string) => Promise<{ lost: Promise<unknown> }>;

const ownAgent = new AsyncLocalStorage<Agent>();

/** Gives each instance its own connection pool. The client's option `fetch` could too, but would disable channels. */
class OwnPool extends Dispatcher {
  override dispatch(...request: Parameters<Dispatcher['dispatch']>): boolean {
    const agent = ownAgent.getStore();
    if (agent === undefined) throw new Error('The request belongs to no instance.');
    return agent.dispatch(...request);
  }
}
setGlobalDispatcher(new Agent({ factory: () => new OwnPool() }));

async function openQuorate(prefix: string): Promise<Register> {
  const db = connect(urls);
  const states = db.mirror(prefix);
  await states.next();
  void (async () => {
    while ((await states.next()).done !== true);
  })();
  return async (key) => {
    const lease = await db.lease();
    const lost = once(lease.signal, 'abort');
    await db.set(key, 'address', { lease });
    return { lost };
  };
}

async function openEtcd(prefix: string, number: number): Promise<Register> {
  const first = number % urls.length;
  const hosts = [...urls.slice(first), ...urls.slice(0, first)];
  const etcd = new Etcd3({ hosts, grpcOptions: { 'grpc.use_local_subchannel_pool': 1 } });
  // The watch reconnects by itself.
  (await etcd.watch().prefix(prefix).create()).on('error', () => undefined);
  await etcd.getAll().prefix(prefix);
  return async (key) => {
    const lease = etcd.lease(10);
    const lost = new Promise((resolve) => lease.on('lost', resolve));
    await lease.put(key).value('address');
    return { lost };
  };
}

/** Resolves when the instance is registered. It registers again whenever it loses its lease. */
async function stayRegistered(register: Register, key: string): Promise<void> {
  const registration = await register(key).catch(() => null);
  if (registration === null) return sleep(500).then(() => stayRegistered(register, key));
  counts.registered++;
  void registration.lost.then(() => {
    counts.registered--;
    counts.lost++;
    return stayRegistered(register, key);
  });
}

const isEtcd = process.env.SYSTEM === 'etcd';
// etcd3 leaves the failed reconnection of a watch unhandled.
if (isEtcd) process.on('unhandledRejection', () => undefined);

const calls = {
  add: (number: number) =>
    ownAgent.run(new Agent(), async () => {
      const prefix = `services/${Math.floor(number / instancesPerService)}/`;
      const register = await (isEtcd ? openEtcd(prefix, number) : openQuorate(prefix));
      await stayRegistered(register, `${prefix}${number}`);
    }),
  counts: () => Promise.resolve(counts),
};
export type InstanceCalls = typeof calls;
answerCalls('', calls);
