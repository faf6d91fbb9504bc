import { refusal } from '../errors.js';
import type { RaftNodeOptions } from '../driver/options.js';
import { memoryLog } from '../storage/memory-log.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import { memoryNetwork } from '../transport/memory-transport.js';
import { testClock } from './test-clock.js';

/** The options that say which id a node has, where it stores its data, and how it reaches the other members. */
export type Placement = Required<
  Pick<
    RaftNodeOptions<unknown>,
    'id' | 'log' | 'snapshots' | 'transport' | 'initialMembers' | 'foundingWaitMs'
  >
>;

/**
 * The options of a single node without files and ports, for tests. The node leads immediately, and keeps running under fake timers.
 * Advancing the fake timers moves the node's clock only while the state machine has deadlines.
 * To run the node entirely on fake timers, omit the `clock` option that this function returns.
 */
export function inMemory(): Placement & Pick<RaftNodeOptions<unknown>, 'clock'> {
  if (arguments.length > 0) {
    const message = 'inMemory takes no options. Add them to its result: { ...inMemory(), timing }.';
    throw refusal('invalid-argument', message);
  }
  const [id, address] = ['n1', '127.0.0.1:9000'];
  return {
    id,
    log: memoryLog(),
    snapshots: memorySnapshots(),
    transport: memoryNetwork().transport(address),
    initialMembers: [{ id, address }],
    foundingWaitMs: 0,
    clock: testClock(),
  };
}
