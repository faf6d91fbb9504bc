import { sizeText } from '@quorate/contract';
import { type KvResult, quotaAttributes } from '@quorate/kv';
import { RaftNode } from '@quorate/raft';
import type { Config } from '../config/config.js';
import { logEvents } from '../log/log-events.js';
import { logProgress } from '../log/log-progress.js';
import type { Log } from '../log/log.js';
import type { EmbedOptions } from '../options.js';
import { type RunningServices, startServices } from './start-services.js';
import type { NodeMachine } from '../states/node-machine.js';
import type { Certificates } from '../tls/certificates.js';
import { findPeer, noPeerPort } from './find-peer.js';
import { HeapQuota, type Reading, watchHeap } from './heap-quota.js';
import { logMemberAdvice, memberAdvice } from './listed-members.js';
import { placementOf, settingsOf } from './raft-options.js';

/** What a node has before its volume is opened. */
export interface Surroundings {
  readonly config: Config;
  readonly log: Log;
  readonly certificates: Certificates;
  /** Aborts when the node stops. */
  readonly ended: AbortSignal;
}

export interface OpenNode extends RunningServices {
  readonly machine: NodeMachine;
  /** The quota that this node allows now. */
  readonly quota: Pick<HeapQuota, 'bytes'>;
}

/** Opens the Raft node, which takes long with a large volume, and builds its services. */
export async function openNode(
  { config, log, certificates, ended }: Surroundings,
  machine: NodeMachine,
  { server, timeoutMs }: Pick<EmbedOptions, 'server' | 'timeoutMs'>,
): Promise<OpenNode> {
  const { faults, ...placement } = placementOf(config, certificates);
  const opening = RaftNode.open({
    ...placement,
    ...settingsOf(config, server !== undefined),
    stateMachine: machine,
  });
  logProgress(opening, machine.store, log, ended);
  // The services propose only commands of the store.
  const node = (await opening) as RaftNode<KvResult>;
  machine.attach(node, { clock: placement.clock, timeoutMs });
  const services = startServices(node, machine.store, config, {
    faults,
    findPeer: (address) =>
      config.placement === 'cluster' ? findPeer(node, address, log) : Promise.reject(noPeerPort()),
    status: () => ({
      faults: faults === null ? null : [...faults.list()],
      isUnprotected: config.isUnprotected,
      isPeerPortOpen: config.isPeerPortOpen,
      memberAdvice: memberAdvice(config.initialMembers, node.status),
      awaited: node.status.awaited,
    }),
  });
  void logEvents(node, log);
  logMemberAdvice(node, config.initialMembers, log, ended);
  const quota = new HeapQuota(config.memory);
  const announce = (reading: Reading) => {
    node.internals.announce(quotaAttributes(quota.bytes));
    logQuota(quota.bytes, reading, config, log);
  };
  watchHeap(quota, () => machine.store.quota.usedBytes, announce, ended);
  return { ...services, machine, quota };
}

function logQuota(bytes: number, reading: Reading, { memory }: Config, log: Log): void {
  const text = `this node now allows a quota of ${sizeText(bytes)}: the process uses ${sizeText(reading.heapBytes)} of its heap limit of ${sizeText(memory.heap)}`;
  if (bytes === memory.quotaBytes || reading.storeBytes < bytes / 2) return log.info(text);
  log.warn(
    `${text}, and the store has ${sizeText(reading.storeBytes)}. Remove data, or give the process a larger heap.`,
  );
}
