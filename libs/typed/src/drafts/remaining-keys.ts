interface Link {
  readonly key: unknown;
  /** undefined until it is read; null at the end. */
  next?: Link | null;
}

/**
 * The keys of an unchanging collection without the removed ones, as a linked list that is read on demand. An iteration unlinks
 * each removed key that it passes. So a loop that removes `keys().next().value` takes linear time.
 */
export class RemainingKeys {
  private readonly head: Link = { key: null };
  private readonly unread: Iterator<unknown>;

  /** @param isRemoved must stay true for a key once it is */
  constructor(
    keys: Iterable<unknown>,
    private readonly isRemoved: (key: unknown) => boolean,
  ) {
    this.unread = keys[Symbol.iterator]();
  }

  *[Symbol.iterator](): Generator {
    let last = this.head;
    for (let link; (link = this.after(last)) !== null;) {
      if (this.isRemoved(link.key)) last.next = this.after(link);
      else yield (last = link).key;
    }
  }

  private after(link: Link): Link | null {
    if (link.next === undefined) {
      const read = this.unread.next();
      link.next = read.done === true ? null : { key: read.value };
    }
    return link.next;
  }
}
