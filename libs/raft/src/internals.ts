/**
 * Exports for the simulator (`@quorate/raft/simulation`) only. They may change in any version.
 *
 * @module
 */
export { MalformedMessageError } from './codec/malformed.js';
export { readMessage } from './codec/message.js';
export {
  decodeConfiguration,
  encodeConfiguration,
  findMember,
  isVoter,
  noConfiguration,
  voters,
} from './core/configuration.js';
export type { Effects } from './core/effects.js';
export { EntryRun } from './core/entry-run.js';
export type { Input } from './core/input.js';
export type { Outbound } from './core/message.js';
export {
  type CoreOptions,
  defaultElections,
  defaultLimits,
  defaultTiming,
} from './core/options.js';
export { isQuorum, majority, reachedByMajority } from './core/quorum.js';
export { RaftCore } from './core/raft-core.js';
export type { RaftState } from './core/raft-state.js';
export type { CoreStatus } from './core/status.js';
export {
  type Call,
  type CallTerms,
  type Order,
  type Placed,
  Proposal,
  Read,
  type ReadNeeds,
  Single,
} from './node/calls/call.js';
export { AddressBook } from './node/cluster/address-book.js';
export { AddressRecorder } from './node/cluster/address-recorder.js';
export { Admission } from './node/cluster/admission.js';
export { ClusterIdentity } from './node/cluster/cluster-identity.js';
export type { CheckedAddress, DialerVerdict } from './node/cluster/member-address.js';
export { Notes } from './node/cluster/notes.js';
export { RollbackWatch } from './node/cluster/rollback-watch.js';
export { PeerAddresses } from './node/cluster/peer-addresses.js';
export { type Core, Driver, type DriverParts } from './node/driver.js';
export { LogIo } from './node/effects/log-io.js';
export { setElectionDeadline } from './node/election-deadline.js';
export type { Ending } from './node/ending.js';
export type { Applied } from './node/sessions/applied.js';
export { LogView } from './node/log-view.js';
export type { SimulatedNodeOptions } from './node/options.js';
export { applyWith } from './node/sessions/command-failure.js';
export { Replica } from './node/sessions/replica.js';
export {
  decodeSessionEntry,
  encodeSessionEntry,
  type SessionEntry,
} from './node/sessions/session-entry.js';
export type { SessionImage } from './node/sessions/session-image.js';
export { type OpenedVolume, openVolume } from './node/snapshots/open-volume.js';
export { Claims } from './node/founding/claims.js';
export { Founder, type FounderPorts, type Founding } from './node/founding/founder.js';
export { Readmission, type ReadmissionPorts } from './node/founding/readmission.js';
export {
  decideFounding,
  type EmptyNode,
  type FoundingDecision,
  type FoundingView,
  quietMs,
  type Reply,
} from './node/founding/rule.js';
export { SnapshotIo, type SnapshotMachine } from './node/snapshots/snapshot-io.js';
export { EventRing } from './node/watching/event-ring.js';
export { Tapping } from './node/watching/tap.js';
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
export { FileSnapshots } from './storage/snapshots/file-snapshots.js';
export type { SnapshotPlace } from './storage/snapshots/snapshot-directory.js';
export { isCode } from './storage/storage-fault.js';
export type { VolumeLock } from './storage/volume/lock.js';
export type { VolumeParts } from './storage/volume/volume.js';
export {
  FrameParser,
  messageFrame,
  readMessageFrame,
  type TracedMessage,
} from './transport/frame.js';
export { unreachable } from './transport/failures.js';
export { notSent } from './transport/loss.js';
export type { HelloRefusal } from './transport/handshake.js';
export type { PeerDirectory } from './transport/peer-directory.js';
export { agreedProtocol, PROTOCOLS } from './transport/protocol.js';
export { callsCommand, encodeCall } from './typed/commands.js';
export { machineOf } from './typed/replicated.js';
export type { TypedMachine } from './typed/typed-machine.js';
export { plainOptions } from './node/mistakes.js';
