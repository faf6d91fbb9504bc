import { listenToNode, type NodeListener, type NodeStream, type Address } from './node-stream.js';

/** One socket for each node that has an address, at the address that it has now. */
export class NodeStreams {
  readonly #open = new Map<string, { readonly url: string; readonly stream: NodeStream }>();

  constructor(readonly listener: (id: string) => NodeListener) {}

  follow(addresses: readonly Address[]): void {
    const wanted = new Map(addresses.map(({ id, url }) => [id, url]));
    for (const [id, { url, stream }] of this.#open) {
      if (wanted.get(id) === url) continue;
      stream.close();
      this.#open.delete(id);
    }
    for (const [id, url] of wanted) {
      if (this.#open.has(id)) continue;
      this.#open.set(id, { url, stream: listenToNode({ id, url }, this.listener(id)) });
    }
  }
}
