const GROUP_MS = 400;

/** Collects the lease renewals of many clients, so that they are proposed together and share one disk write. */
export class RenewalGroups {
  /** Resolves when the open group may be proposed; undefined after a quiet time. */
  #open: Promise<void> | undefined;
  #isEmpty = true;

  constructor(private readonly pause: (ms: number) => Promise<void>) {}

  /** Resolves when a renewal may be proposed. The first renewal after a quiet time does not wait. */
  async join(): Promise<void> {
    this.#isEmpty = false;
    if (this.#open === undefined) this.#openGroup();
    else await this.#open;
  }

  #openGroup(): void {
    this.#isEmpty = true;
    this.#open = this.pause(GROUP_MS).then(() => {
      if (this.#isEmpty) this.#open = undefined;
      else this.#openGroup();
    });
  }
}
