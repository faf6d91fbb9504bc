import { type Command, Deadlines, type RaftNode } from 'quorate/raft';

interface Reservation {
  seat: string;
  who: string;
  ttlMs: number;
}

export class Reservations {
  raftExtensions = this;
  features = ['reserve'];
  deadlines = new Deadlines();
  owners = new Map<string, string>();

  apply({ data }: Command) {
    const { seat, who, ttlMs } = JSON.parse(new TextDecoder().decode(data)) as Reservation;
    if ((this.owners.get(seat) ?? who) !== who) return false;
    this.owners.set(seat, who);
    this.deadlines.set(seat, ttlMs);
    return true;
  }

  expired(seats: Iterable<string>) {
    for (const seat of seats) this.owners.delete(seat);
  }
}

export async function reserve(node: RaftNode<boolean>, reservation: Reservation) {
  await node.features.require('reserve');
  const { result } = await node.propose(Buffer.from(JSON.stringify(reservation)));
  return result;
}
