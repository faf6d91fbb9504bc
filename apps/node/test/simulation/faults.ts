import type { Member } from '@quorate/raft';
import type { Machine } from './machine.js';
import { sleep } from './virtual-globals.js';
import type { World } from './world.js';

/** Resolves when the fault has healed. */
type Fault = (world: World, machine: Machine, ms: number) => Promise<void>;

const isNode = (id: string) => id.startsWith('n');

/** Blocks both directions between a host and the selected others. As with TCP, the bytes arrive afterwards. */
export async function block(
  { links }: World,
  id: string,
  ms: number,
  isBlocked: (other: string) => boolean = () => true,
): Promise<void> {
  const blocks = (from: string, to: string) =>
    (from === id && isBlocked(to)) || (to === id && isBlocked(from));
  const barrier = { mode: 'clogged', blocks } as const;
  links.raise(barrier);
  await sleep(ms);
  links.remove(barrier);
}

/** Each of these affects one node at a time, and leaves the clients a majority. */
export const minorityFaults = {
  async crash(_world, machine, ms) {
    machine.crash('kill');
    await sleep(ms);
    machine.start();
  },
  async 'power loss'(world, machine, ms) {
    machine.crash('power-loss');
    await block(world, machine.id, ms);
    machine.start();
  },
  async pause(_world, machine, ms) {
    machine.pause();
    await sleep(ms);
    machine.resume();
  },
  async 'stalled disk'(_world, { disk }, ms) {
    disk.stall();
    await sleep(ms);
    disk.resume();
  },
  'partition from peers': (world, { id }, ms) => block(world, id, ms, isNode),
  'partition from clients': (world, { id }, ms) => block(world, id, ms, (other) => !isNode(other)),
  'partition from all': (world, { id }, ms) => block(world, id, ms),
  /** A firewall forgets the node's client connections. New ones work. */
  async 'silent connections'({ connections }, { id }, ms) {
    const ends = connections.openAt(id).flatMap((end) => [end, end.peer]);
    for (const end of ends) end.isSilenced = true;
    await sleep(ms);
    // Otherwise an unused connection would delay a call during a later fault, and count towards that fault's bound.
    for (const end of ends) end.reset();
  },
  /** The node keeps running, and rejects calls until it is added again. */
  async removal(world, { id, address }, ms) {
    await world.leader?.node?.membership.change({ remove: [id] });
    await sleep(ms);
    await world.leader?.node?.membership.add({ id, address });
    const isVoter = (member: Member) => member.id === id && member.role === 'voter';
    await world.until(
      `${id} votes again`,
      () => world.leader?.node?.status.configuration.members.some(isVoter) === true,
    );
  },
  async 'rolling restart'(world, first) {
    for (const machine of new Set([first, ...world.machines])) {
      await machine.stop();
      await sleep(world.random.between([200, 1500]));
      machine.start();
      await world.untilReady();
      await sleep(world.random.early([1, 2000]));
    }
  },
} satisfies Record<string, Fault>;

export type MinorityFault = keyof typeof minorityFaults;
