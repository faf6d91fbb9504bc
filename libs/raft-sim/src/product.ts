import type { InitialMember, LogStore, NodeId, SnapshotStore } from '@quorate/raft';
import {
  AddressBook,
  type CoreOptions,
  Driver,
  type DriverParts,
  FileLog,
  FileSnapshots,
  Founder,
  type FounderPorts,
  RaftCore,
  type SnapshotPlace,
  type VolumeParts,
} from '@quorate/raft/internals';
import type { Checkpoint, Ledger, Observation } from './world/ledger.js';
import { SimReplica } from './world/sim-replica.js';

/** The parts of the product that are tested. A planted fault replaces one of them. */
export interface Product {
  core(options: CoreOptions): RaftCore;
  log(parts: VolumeParts): LogStore;
  snapshots(place: SnapshotPlace): SnapshotStore;
  /** @param seen is called with each state of the state machine */
  replica(seen: (checkpoint: Checkpoint) => void, ledger?: Ledger): SimReplica;
  driver(parts: DriverParts<Observation>): Driver<Observation>;
  addressBook(id: NodeId, initialMembers: readonly InitialMember[]): AddressBook;
  founder(id: NodeId, initialMembers: readonly InitialMember[], ports: FounderPorts): Founder;
}

export const product: Product = {
  core: (options) => new RaftCore(options),
  log: (parts) => new FileLog(parts),
  snapshots: (place) => new FileSnapshots(place),
  replica: (seen, ledger) => new SimReplica(seen, ledger),
  driver: (parts) => new Driver(parts),
  addressBook: (id, initialMembers) => new AddressBook(id, initialMembers),
  founder: (id, initialMembers, ports) => new Founder(id, initialMembers, ports),
};
