import { SvelteMap } from 'svelte/reactivity';
import { type Problem, problemOf } from '../../../api/failure.js';
import { pageTime } from '../../../state/page-clock.js';
import { Branch, groupsUnder } from '../logic/branch.js';
import { TreeRows } from '../logic/tree-rows.js';
import type { Source } from './kv-api.js';
import { readFolder, restMsAfterVisiting } from './listings.js';
import type { LiveStore } from './live-store.svelte.js';

/** Keys and groups that one request asks for. */
const limit = '500';

/** The keys of one node as a tree. Only pages with a visible row are read, and read again after a change. */
export class KeyBrowser {
  readonly #branches = new SvelteMap<string, Branch>();
  /** Where each branch is being read. */
  readonly #reading = new WeakMap<Branch, Source>();
  /** Where a branch was costly to read. For a while, only its next page is read there. */
  readonly #resting = new SvelteMap<Branch, Source>();
  rows: TreeRows;
  /** Why the root could not be read. Keys that were read earlier stay. */
  problem = $state.raw<Problem | null>(null);

  constructor(
    private readonly store: Pick<LiveStore, 'source' | 'revisionOf' | 'expiryRevision'>,
    private readonly root: string,
  ) {
    this.#branches.set(root, new Branch(root));
    this.rows = $state.raw(TreeRows.of(this.#branches));
  }

  /** Opens a group, or closes it and forgets its content. */
  toggle(prefix: string): void {
    if (!this.#branches.has(prefix)) return this.openAround(prefix);
    for (const inner of this.#branches.keys()) {
      if (inner.startsWith(prefix)) this.#branches.delete(inner);
    }
    this.rows = TreeRows.of(this.#branches);
  }

  openAround(name: string): void {
    for (const prefix of groupsUnder(this.root, name)) {
      if (!this.#branches.has(prefix)) this.#branches.set(prefix, new Branch(prefix));
    }
    this.rows = TreeRows.of(this.#branches);
  }

  /** In an effect: loads the pages up to a key or group. */
  keepName(name: string): void {
    const groups = groupsUnder(this.root, name);
    for (const [level, prefix] of [this.root, ...groups].entries()) {
      const found = this.#branches.get(prefix)?.find(groups[level] ?? name);
      if (found?.there === null && prefix !== name) this.keepPosition(prefix, found.at);
    }
  }

  /** In an effect: keeps one position of a branch current. The position after the last item loads the next page. */
  keepPosition(prefix: string, at: number): void {
    const { isFull } = this.rows;
    const { source, expiryRevision } = this.store;
    const revision = this.store.revisionOf(prefix) + expiryRevision;
    const branch = this.#branches.get(prefix);
    if (!source || !branch || this.#reading.get(branch) === source) return;
    const after = branch.pageFor(at, revision);
    if (after === null) return;
    if (after === branch.next ? isFull : this.#resting.get(branch) === source) return;
    void this.#read(source, branch, after, revision);
  }

  async #read(source: Source, branch: Branch, after: string, revision: number): Promise<void> {
    this.#reading.set(branch, source);
    const query = { prefix: branch.prefix, after, limit };
    const [result] = await Promise.allSettled([readFolder(source, query)]);
    if (this.#reading.get(branch) !== source) return;
    this.#reading.delete(branch);
    branch.revision = revision;
    branch.problem = result.status === 'rejected' ? problemOf(result.reason, 'read') : null;
    if (result.status === 'fulfilled') {
      const items = result.value.items.map((item) => {
        const ttlMs = item.kind === 'key' ? item.ttlMs : undefined;
        return { ...item, revision, ...(ttlMs !== undefined && { expiresAt: pageTime() + ttlMs }) };
      });
      branch.replace(after, items, result.value.next);
      this.#resting.set(branch, source);
      setTimeout(() => this.#resting.delete(branch), restMsAfterVisiting(result.value.visitedKeys));
    }
    if (branch.prefix === this.root) this.problem = branch.problem;
    this.rows = TreeRows.of(this.#branches);
  }
}
