import { connect } from '@quorate/client';
import { Etcd3, EtcdLockFailedError } from 'etcd3';

export const waiters = 16;
const warmUpMs = 2000;

interface Waiter {
  /** Takes the lock, calls `holding`, and releases the lock. */
  turn(holding: () => void): Promise<void>;
  close(): Promise<void> | void;
}

/** The ways to take a lock, each with its default options. */
export const lockers = [
  { name: 'Quorate, lock', system: 'quorate', open: quorateLock },
  { name: 'etcd3, election', system: 'etcd', open: etcdElection },
  { name: 'etcd3, lock with retries', system: 'etcd', open: etcdLock },
] as const;

/** Grants per second, while each waiter releases the lock at once and asks again. */
export async function handOvers(open: () => Waiter, seconds: number): Promise<number> {
  const startsAt = performance.now() + warmUpMs;
  const endsAt = startsAt + seconds * 1000;
  let grants = 0;
  const count = () => {
    const now = performance.now();
    if (now >= startsAt && now < endsAt) grants++;
  };
  const contend = async () => {
    const waiter = open();
    try {
      while (performance.now() < endsAt) await waiter.turn(count);
    } finally {
      await waiter.close();
    }
  };
  await Promise.all(Array.from({ length: waiters }, contend));
  return grants / seconds;
}

function quorateLock(url: string): Waiter {
  const db = connect(url);
  return { turn: (holding) => db.lock('bench', holding), close: () => db.close() };
}

/** In etcd3, only an election waits in order. */
function etcdElection(url: string): Waiter {
  const etcd = new Etcd3({ hosts: url });
  const turn = async (holding: () => void) => {
    const campaign = await etcd.election('bench').campaign('').wait();
    holding();
    await campaign.resign();
  };
  return { turn, close: () => etcd.close() };
}

/** This lock fails at once if it is held. */
function etcdLock(url: string): Waiter {
  const etcd = new Etcd3({ hosts: url });
  const turn = (holding: () => void) =>
    etcd
      .lock('bench')
      .do(holding)
      .catch((error: unknown) => {
        if (!(error instanceof EtcdLockFailedError)) throw error;
      });
  return { turn, close: () => etcd.close() };
}
