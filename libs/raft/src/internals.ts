/**
 * Exports for the simulator and the other projects of this repository. They may change in any version.
 *
 * @module
 */
export { MalformedMessageError } from './codec/malformed.js';
export {
  decodeConfiguration,
  encodeConfiguration,
  findMember,
  isVoter,
  noConfiguration,
  voters,
} from './core/configuration.js';
export type { Effects } from './core/effects.js';
export { becomeFollower, becomeLeader } from './core/election.js';
export { EntryBatch } from './core/entry-batch.js';
export type { Input } from './core/input.js';
export { isResponse, type Outbound } from './core/message.js';
export {
  type CoreOptions,
  defaultElections,
  defaultLimits,
  defaultTiming,
} from './core/options.js';
export { isQuorum, majority, reachedByMajority, reachedByQuorum } from './core/quorum.js';
export { RaftCore } from './core/raft-core.js';
export type { RaftState } from './core/raft-state.js';
export type { CoreStatus } from './core/status.js';
export { handleAppendResponse } from './core/replication.js';
export type { ReadNeeds } from './driver/calls/call.js';
export { systemClock } from './driver/clock.js';
export { quantile } from './driver/observability/metrics.js';
export { isSeldom } from './driver/observability/tap.js';
export { type ItemsAfter, Ring } from './driver/observability/ring.js';
export { quietMs } from './driver/options.js';
export { checkId, idPattern, must } from './driver/settings.js';
export { messageOf } from './any-error.js';
export { AddressBook } from './cluster/address-book.js';
export { exchangeDigests } from './node/exchange-digests.js';
export { setElectionDeadline } from './node/election-deadline.js';
export { type AsyncRestoration, isThenable } from './replica/async-methods.js';
export { checkMachine } from './replica/check-machine.js';
export { checkedChunks, comparedChunks } from './replica/checked-snapshots.js';
export { isBytes } from './type-of.js';
export { warnOnce } from './warn-once.js';
export type { Applied } from './replica/sessions/applied.js';
export type { NodeParts } from './node/node-parts.js';
export { partsOf } from './node/raft-node.js';
export { joinExtensions } from './node/join-extensions.js';
export { LogView } from './node/log-view.js';
export type { SimulatedNodeOptions } from './node/node-parts.js';
export { listsFeature } from './replica/sessions/command-list.js';
export { applyWith } from './replica/sessions/replica.js';
export { Replica } from './replica/sessions/replica.js';
export { decodeSessionEntry, encodeSessionEntry } from './replica/sessions/session-entry.js';
export { scanState } from './node/snapshots/scan-state.js';
export { lacking } from './replica/features.js';
export type { Reply } from './cluster/bootstrap/rule.js';
export { realClock } from './node/test-clock.js';
export { heapUse, sha256, warn } from './platform.js';
export { FileLog } from './storage/file-log.js';
export {
  type Fault as FileFault,
  FaultyFiles,
  type FaultyFilesOptions,
  type FileOperation,
} from './storage/files/faulty-files.js';
export { synced } from './storage/files/synced.js';
export type { ReadableFile, VolumeFile, VolumeFiles } from './storage/files/volume-files.js';
export { LogImage } from './storage/log-image.js';
export { reconcile } from './storage/reconcile.js';
export { recoverOn } from './storage/recovery/recover-on.js';
export { FileSnapshots } from './storage/snapshots/file-snapshots.js';
export type { SnapshotPlace } from './storage/snapshots/snapshot-directory.js';
export { isCode, storageFault } from './storage/storage-fault.js';
export { identityPath } from './storage/volume/identity.js';
export type { VolumeLock } from './storage/volume/lock.js';
export type { VolumeParts } from './storage/volume/volume.js';
export {
  formatAddress,
  type HostAndPort,
  isUnspecified,
  parseAddress,
} from './transport/address.js';
export {
  FrameParser,
  messageFrame,
  readMessageFrame,
  type TracedMessage,
} from './transport/frame.js';
export type { Faults } from './transport/faults/faults.js';
export { FaultyTransport, faultyTransport } from './transport/faults/faulty-transport.js';
export { unreachable } from './transport/failures.js';
export type { Verdict } from './transport/handshake.js';
export { laneOf, type Lane as TransportLane } from './transport/lane.js';
export { MemoryTransport } from './transport/memory-transport.js';
export type { DialHello, End, Wire } from './transport/memory-wire.js';
export { type ProtocolRange, PROTOCOLS } from './transport/protocol.js';
export { allowedPeersFault, isAllowed, parseAllowedPeers } from './transport/tls/allowed-peers.js';
export { alsoRaftError, refusal } from './errors.js';
export { keyOwnersFeature } from './replica/sessions/keyed-results.js';
export { checkLiteral, checkOptions, type OptionNames, plainOptions } from './check-options.js';
export { nodeOptions } from './driver/validate-options.js';
export { ProposalChain } from './driver/calls/proposal-chain.js';
