interface Link {
  previous: Link | null;
  next: Link | null;
}

/**
 * Proposals that are applied in the order in which they were made, also when they are sent again.
 * If one fails without being applied, the later ones fail too, unless they are in the log already.
 * @internal
 */
export class ProposalChain {
  private last: Link | null = null;

  add(proposal: Link): void {
    proposal.previous = this.last;
    if (this.last !== null) this.last.next = proposal;
    this.last = proposal;
  }
}
