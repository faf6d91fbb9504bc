import type { ElectionStarted, NodeStatus, TransferQuery } from '@quorate/contract';
import { RaftError, type RaftNode } from '@quorate/raft';

/** The ways in which an operator chooses a leader. */
export class LeadershipService {
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'bootstrap' | 'campaign' | 'transferLeadership'>,
    private readonly status: () => NodeStatus,
  ) {}

  /** @throws RaftError `already-bootstrapped` */
  async bootstrap(): Promise<NodeStatus> {
    await this.node.bootstrap();
    return this.status();
  }

  /**
   * Resolves when another node leads, with the status of the previous leader.
   * @param askLeader passes the request on to the leader that the refusal names
   */
  async transfer(
    { to, forward }: TransferQuery,
    askLeader: (refusal: RaftError) => Promise<NodeStatus>,
  ): Promise<NodeStatus> {
    try {
      await this.node.transferLeadership(to);
    } catch (error) {
      const leadsElsewhere = error instanceof RaftError && error.code === 'not-leader';
      if (forward && leadsElsewhere) return askLeader(error);
      throw error;
    }
    return this.status();
  }

  /** @throws RaftError `not-a-voter` */
  async elect(): Promise<ElectionStarted> {
    return { term: await this.node.campaign() };
  }
}
