import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
} from '@nestjs/common';
import type { NodeStatus, TokenCheck } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { exchangeDigests } from '@quorate/raft/internals';
import { Tokens } from '../access/tokens.js';

const INTERVAL_MS = 5000;
/** The digest of a node without tokens. */
const NONE = 'none';

/** Compares the tokens of this node with those of each other member, again and again. */
@Injectable()
export class TokenChecks implements OnApplicationBootstrap, OnModuleDestroy {
  #digests: ReadonlyMap<string, string> = new Map();
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly raft: RaftService,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {}

  onApplicationBootstrap(): void {
    void this.#exchange();
    if (this.tokens === null) return;
    this.#timer = setInterval(() => void this.#exchange(), INTERVAL_MS).unref();
    this.tokens.onChange(() => void this.#exchange());
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** The latest results; empty on a node without tokens. */
  of({
    id: self,
    members,
  }: NodeStatus): Pick<NodeStatus, 'tokenChecks' | 'isTokensFileInvalid' | 'ignoredTokenLines'> {
    if (this.tokens === null) return {};
    const others = members.filter(({ id }) => id !== self);
    return {
      tokenChecks: others.map(({ id }) => ({ id, tokens: this.#resultOf(id) })),
      isTokensFileInvalid: this.tokens.isFileInvalid,
      ignoredTokenLines: this.tokens.ignoredLines,
    };
  }

  #resultOf(id: string): TokenCheck['tokens'] {
    const digest = this.#digests.get(id);
    if (digest === undefined) return 'unknown';
    if (digest === NONE) return 'none';
    return digest === this.tokens?.digest ? 'same' : 'different';
  }

  async #exchange(): Promise<void> {
    this.#digests = await exchangeDigests(this.raft.node, this.tokens?.digest ?? NONE);
  }
}
