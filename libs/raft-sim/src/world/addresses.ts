import type { InitialMember, LocalIdentity, Member, NodeId } from '@quorate/raft';
import {
  type AddressBook,
  AddressRecorder,
  type Order,
  PeerAddresses,
  type Placed,
  type RaftCore,
  type Reply,
  Single,
} from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import type { Product } from '../product.js';
import type { Timeline } from '../time/timeline.js';
import type { Peer } from './connection.js';
import type { Lifetime } from './lifetime.js';
import type { Submit } from './forming.js';

/** Timeout for recording the new address of a member. */
const recordMs = 2000;

export interface AddressesParts {
  readonly id: NodeId;
  readonly initialMembers: readonly InitialMember[];
  readonly core: RaftCore;
  readonly lifetime: Lifetime;
  readonly timeline: Timeline;
  readonly journal: Journal;
  readonly product: Product;
  identity(): LocalIdentity;
  probe(address: string, done: (reply: Reply) => void): void;
  /** A member has accepted a connection from this node. */
  answered(member: LocalIdentity): void;
  readonly submit: Submit;
  /** Connects to these peers, and to no others. */
  connect(peers: readonly Peer[]): void;
}

/** Runs the product's code for members that have moved, with virtual time. */
export class Addresses {
  readonly directory: PeerAddresses;
  private readonly book: AddressBook;
  private readonly recorder: AddressRecorder;
  private members: readonly Member[] = [];

  constructor(private readonly parts: AddressesParts) {
    const { id, initialMembers, core, lifetime, journal } = parts;
    const identity = () => parts.identity();
    const event = ({ type }: { readonly type: string }) => journal.log(id, () => type);
    this.book = parts.product.addressBook(id, initialMembers);
    this.directory = new PeerAddresses(this.book, {
      now: () => lifetime.now,
      identity,
      probe: (address) => this.probe(address),
      answered: (member) => parts.answered(member),
      moved: () => this.dial(),
      learned: () => this.recorder.look(),
      event,
    });
    this.recorder = new AddressRecorder({
      caller: {
        begin: () => ({ timeoutMs: recordMs, deadline: 0, forward: true, signal: undefined }),
        order: (order) => this.order(order),
      },
      clock: {
        now: () => lifetime.now,
        setTimer: (delayMs, fire) => lifetime.setTimer(delayMs, fire),
      },
      book: this.book,
      configuration: () => core.configuration,
      identity,
      event,
    });
  }

  configured(members: readonly Member[]): void {
    this.members = members;
    this.book.configure(members);
    this.dial();
    this.recorder.look();
  }

  private dial(): void {
    const others = this.members.filter(({ id }) => id !== this.parts.id);
    this.parts.connect(
      others.map(({ id, incarnation, address }) => {
        return { id, incarnation, address: this.book.addressOf(id) ?? address };
      }),
    );
  }

  private probe(address: string): Promise<LocalIdentity> {
    const { parts } = this;
    return new Promise((resolve, reject) => {
      parts.probe(address, (reply) => {
        parts.timeline.expectPromises();
        if ('identity' in reply) resolve(reply.identity);
        else reject(new Error(reply.error));
      });
    });
  }

  private order(order: Order): Promise<Placed | null> {
    const { timeline, submit } = this.parts;
    return new Promise((resolve, reject) => {
      const settle = {
        resolve: (placed: Placed | null) => {
          timeline.expectPromises();
          resolve(placed);
        },
        reject: (error: unknown) => {
          timeline.expectPromises();
          reject(new Error(String(error)));
        },
      };
      submit(recordMs, true, (terms) => new Single(order, terms, settle));
    });
  }
}
