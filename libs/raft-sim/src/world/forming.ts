import type { HelloTarget, InitialMember, LocalIdentity, NodeId } from '@quorate/raft';
import {
  type Call,
  type CallTerms,
  Claims,
  type ClusterIdentity,
  type Driver,
  type Founder,
  type Founding,
  type Notes,
  type Order,
  quietMs,
  type RaftCore,
  Readmission,
  type Reply,
  Single,
} from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import type { Product } from '../product.js';
import type { Observation } from './ledger.js';

/** Timeout for replacing the lost volume of a member in the configuration. */
const changeMs = 2000;

/** Submits a call. It begins when the process is awake. */
export type Submit = (
  timeoutMs: number,
  forward: boolean,
  make: (terms: CallTerms) => Call<Observation>,
) => void;

export interface FormingParts {
  readonly id: NodeId;
  readonly initialMembers: readonly InitialMember[];
  readonly identity: ClusterIdentity;
  readonly core: RaftCore;
  readonly driver: Driver<Observation>;
  readonly notes: Notes;
  readonly journal: Journal;
  readonly product: Product;
  now(): number;
  setTimer(delayMs: number, fire: () => void): () => void;
  isConnected(peer: NodeId): boolean;
  probe(address: string, done: (reply: Reply) => void): void;
  /** Stores the id of a new cluster in the volume. Calls `done` with false if that failed. */
  begin(done: (hasBegun: boolean) => void): void;
  readonly submit: Submit;
}

/** Runs the product's code that forms a cluster from a list, and that adds emptied members again. */
export class Forming {
  readonly claims: Claims;
  private readonly founder: Founder;
  private readonly readmission: Readmission;

  constructor(private readonly parts: FormingParts) {
    const { id, initialMembers, identity, core, journal, product } = parts;
    const shared = {
      probe: (address: string, done: (reply: Reply) => void) => parts.probe(address, done),
    };
    this.claims = new Claims({ ...parts, ...shared, clock: parts });
    this.founder = product.founder(id, initialMembers, {
      ...shared,
      now: () => parts.now(),
      setTimer: (delayMs, fire) => parts.setTimer(delayMs, fire),
      identity: () => identity.local(),
      isEmpty: () => core.isBlank,
      claim: () => ({ contactedBy: this.claims.otherCluster }),
      waitMs: quietMs,
      leaderContactMs: () => core.status(parts.now()).leaderContactMs,
      leave: () => {
        const { clusterId } = identity;
        journal.log(id, () => `leaves the cluster ${clusterId ?? ''}`);
        identity.leave();
      },
      found: (founding, done) => this.found(founding, done),
      waits: (why) => journal.log(id, () => `forms no cluster yet: ${why}`),
    });
    this.readmission = new Readmission(id, {
      ...shared,
      clusterId: () => identity.clusterId,
      configuration: () => core.configuration,
      leader: () => core.leader,
      isConnected: (peer) => parts.isConnected(peer),
      replace: (member, by, { index }, done) => {
        const { incarnation, attributes, address = member.address } = by;
        const promote = member.role === 'voter' || member.promote;
        const added = { id: member.id, incarnation, address, attributes, promote };
        const change = { changes: [{ type: 'add', member: added }], expectedIndex: index } as const;
        this.order({ type: 'change-membership', change, forward: true }, done);
      },
      takesBack: (peer) => journal.log(id, () => `adds ${peer} again`),
      refuses: (peer, reason) => journal.log(id, () => `does not add ${peer} again: ${reason}`),
    });
  }

  /** The identity that this node sends in a handshake. */
  get identity(): LocalIdentity {
    return this.founder.identity;
  }

  start(): void {
    this.claims.start();
    this.founder.start();
  }

  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    this.claims.greeted(from, to);
    this.founder.greeted(from, to);
    this.readmission.greeted(from, to);
  }

  private found({ clusterId, members }: Founding, done: () => void): void {
    const { id, journal } = this.parts;
    const member = members.find((each) => each.id === id);
    if (member === undefined) return;
    const others = members.filter((each) => each !== member);
    journal.log(
      id,
      () => `forms the cluster ${clusterId} with ${others.map((each) => each.id).join(', ')}`,
    );
    this.parts.begin((hasBegun) => {
      if (hasBegun) this.order({ type: 'bootstrap', member, others }, done);
      else done();
    });
  }

  private order(order: Order, done: (error: string | null) => void): void {
    const settle = { resolve: () => done(null), reject: (error: unknown) => done(String(error)) };
    this.parts.submit(changeMs, true, (terms) => new Single(order, terms, settle));
  }
}
