import { Inject, Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { NodeReport, type NodeStatus } from '@quorate/contract';
import { clearInterval, setInterval, waitAtMost } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { READ_STATUS } from '../injection-tokens.js';

const NEWS = new Set(['role-changed', 'leader-changed', 'configuration-changed', 'storage-fault']);
/** Readiness changes without an event. */
const LOOK_MS = 500;
/** A stop may take 4 s, of which the Raft node needs up to 2 s: one for a failed transfer, and one for open calls. */
const LEAVE_MS = 1500;

/** Pushes each change of this node's report to the channels that have said hello, so that their clients need not poll. */
@Injectable()
export class ChannelReports implements OnModuleInit, OnModuleDestroy {
  readonly #listeners = new Set<(report: NodeReport) => void>();
  #news = '';
  #isLeaving = false;
  #onLastGone = (): void => undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly raft: RaftService,
    @Inject(READ_STATUS) private readonly status: () => NodeStatus,
  ) {}

  onModuleInit(): void {
    this.#timer = setInterval(() => this.#look(), LOOK_MS).unref();
    void this.#followEvents();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** Returns the present report, and calls the listener with each later one. */
  subscribe(listener: (report: NodeReport) => void): NodeReport {
    const report = this.#refresh();
    this.#listeners.add(listener);
    return report;
  }

  unsubscribe(listener: (report: NodeReport) => void): void {
    this.#listeners.delete(listener);
    if (this.#listeners.size === 0) this.#onLastGone();
  }

  /** Asks the clients to move to other members. Resolves when they have, or when their time is over. The node serves meanwhile. */
  async leave(): Promise<void> {
    const { node } = this.raft;
    if (node.status.configuration.members.length < 2) return;
    this.#isLeaving = true;
    if (this.#listeners.size === 0) return;
    // The transfer comes first, because a process manager may kill the node soon. If it fails, `close` tries again.
    if (node.status.role === 'leader') node.transferLeadership().catch(() => undefined);
    const gone = new Promise<void>((resolve) => (this.#onLastGone = resolve));
    this.#refresh();
    await waitAtMost(LEAVE_MS, gone);
  }

  async #followEvents(): Promise<void> {
    for await (const { type } of this.raft.node.events()) {
      if (NEWS.has(type)) this.#look();
    }
  }

  #look(): void {
    if (this.#listeners.size > 0) this.#refresh();
  }

  #refresh(): NodeReport {
    const report = NodeReport.parse({ ...this.status(), isLeaving: this.#isLeaving });
    // The commit index, and the figures in a reason, change all the time.
    const news = JSON.stringify({ ...report, commitIndex: 0, unreadiness: !report.unreadiness });
    if (news !== this.#news) {
      this.#news = news;
      for (const listener of this.#listeners) listener(report);
    }
    return report;
  }
}
