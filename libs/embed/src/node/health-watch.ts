import { statfs } from 'node:fs/promises';
import { hasContact, healthWarnings, type NodeStatus, priorityWarnings } from '@quorate/contract';
import type { RaftNode } from '@quorate/raft';
import type { LastingWarnings } from '../log/lasting-warnings.js';

/** A restart or an election normally takes less time. */
const outageSeconds = 10;

/** Finds the partial failures that no single status shows, adds them to the status, and reports the failures in it. */
export class HealthWatch {
  /** The followers that respond and lack entries, with what they have stored, and since when. */
  #waiting = new Map<string, { readonly stored: string; readonly since: number }>();
  #stalled: string[] = [];
  #disk: NodeStatus['disk'];
  #isReadingDisk = false;

  /** @param volumeDir null for a node in memory */
  constructor(
    private readonly node: RaftNode<unknown>,
    private readonly volumeDir: string | null,
    private readonly warnings: LastingWarnings,
  ) {
    void this.#readDisk();
  }

  get status(): Pick<NodeStatus, 'stalled' | 'cutOff' | 'disk'> {
    const { role } = this.node.status;
    return {
      stalled: role === 'leader' ? this.#stalled : [],
      cutOff: this.node.internals.cutOff(),
      ...(this.#disk && { disk: this.#disk }),
    };
  }

  /** Call this regularly. */
  look(now: number, status: NodeStatus): void {
    this.#findStalled(now, status);
    for (const text of healthWarnings({ ...status, ...this.status })) {
      // A distant node that is still connecting looks cut off for a moment.
      this.warnings.report(text, { afterSeconds: 1 });
    }
    const afterSeconds = outageSeconds + status.timing.electionMs[1] / 1000;
    for (const text of priorityWarnings(status)) this.warnings.report(text, { afterSeconds });
    if (!status.removed) this.#reportUnreachable(status);
    void this.#readDisk();
  }

  #reportUnreachable(status: NodeStatus): void {
    for (const { id, address } of [...status.members, ...(status.outgoing ?? [])]) {
      if (hasContact(status, id)) continue;
      const error = status.connections.find((peer) => peer.id === id)?.error ?? 'no response';
      this.warnings.report(`${status.id} cannot reach ${id} at ${address}`, {
        detail: `: ${error.replace(`${address}: `, '')}. Check that ${id} runs and does not hang, and that DNS, firewalls and TLS settings allow this connection.`,
        afterSeconds: outageSeconds,
        variant: error,
      });
    }
  }

  /** A follower gets the time that a disk may take for a write, and an election timeout for the network. */
  #findStalled(now: number, status: NodeStatus): void {
    const { stallMs, electionMs } = this.node.status.timing;
    const before = this.#waiting;
    this.#waiting = new Map();
    this.#stalled = [];
    for (const { id, match, snapshot, lastContactMs } of status.peers) {
      if (match >= status.lastIndex || (lastContactMs ?? Infinity) > electionMs[1]) continue;
      const stored = [status.term, match, snapshot?.receivedBytes ?? 0].join();
      const known = before.get(id);
      const since = known?.stored === stored ? known.since : now;
      this.#waiting.set(id, { stored, since });
      if (now - since > stallMs + electionMs[1]) this.#stalled.push(id);
    }
  }

  /** One call at a time, because each occupies a thread for as long as the disk hangs. */
  async #readDisk(): Promise<void> {
    if (this.volumeDir === null || this.#isReadingDisk) return;
    this.#isReadingDisk = true;
    this.#disk = await statfs(this.volumeDir).then(
      ({ bavail, blocks, bsize }) => ({ freeBytes: bavail * bsize, sizeBytes: blocks * bsize }),
      () => undefined,
    );
    this.#isReadingDisk = false;
  }
}
