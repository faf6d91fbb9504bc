import type { RequestOptions } from 'node:https';
import {
  Inject,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleDestroy,
} from '@nestjs/common';
import {
  clusterHeader,
  type Member,
  type NodeStatus,
  type TokenCheck,
  TokenComparison,
} from '@quorate/contract';
import { Certificates, type OpenNode } from '@quorate/embed/internals';
import { answerAbout, askAbout } from '../access/token-equality.js';
import { Tokens } from '../access/tokens.js';
import { OPEN_NODE } from '../host/host.module.js';
import { askNode } from './ask-node.js';

const INTERVAL_MS = 5000;
/** Both attempts end before the next round begins. */
const TIMEOUT_MS = 2000;

/** Compares the tokens of this node with those of each other member, again and again. */
@Injectable()
export class TokenChecks implements OnApplicationBootstrap, OnModuleDestroy {
  #results = new Map<string, TokenCheck['tokens']>();
  #timer: NodeJS.Timeout | undefined;

  constructor(
    @Inject(OPEN_NODE) private readonly open: OpenNode,
    @Inject(Tokens) private readonly tokens: Tokens | null,
    private readonly certificates: Certificates,
  ) {}

  onApplicationBootstrap(): void {
    const { tokens } = this;
    if (tokens === null) return;
    const checkAll = () => void this.checkAll(tokens.point);
    this.#timer = setInterval(checkAll, INTERVAL_MS).unref();
    tokens.onChange(checkAll);
    checkAll();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** The latest results; empty on a node without tokens. */
  of(status: NodeStatus): Pick<NodeStatus, 'tokenChecks' | 'isTokensFileInvalid'> {
    if (this.tokens === null) return {};
    return {
      tokenChecks: othersIn(status).map(({ id }) => ({
        id,
        tokens: this.#results.get(id) ?? 'unknown',
      })),
      isTokensFileInvalid: this.tokens.isFileInvalid,
    };
  }

  answer(question: string): TokenComparison {
    const { id } = this.open.node.status;
    return { id, answer: this.tokens && answerAbout(this.tokens.point, question) };
  }

  private async checkAll(own: string): Promise<void> {
    const status = this.open.status();
    const headers = { [clusterHeader]: status.clusterId ?? '' };
    const ca = this.certificates.peers?.pem.ca;
    const results = othersIn(status).map(async (member) => {
      // `ca` replaces the authorities that Node.js trusts, so it takes an attempt of its own.
      const withCa = ca === undefined ? null : await check(member, own, { headers, ca });
      return [member.id, withCa ?? (await check(member, own, { headers })) ?? 'unknown'] as const;
    });
    this.#results = new Map(await Promise.all(results));
  }
}

function othersIn({ id, members }: NodeStatus): Member[] {
  return members.filter((member) => member.id !== id);
}

/** @returns null if the member has given no answer */
async function check(
  member: Member,
  own: string,
  options: RequestOptions,
): Promise<TokenCheck['tokens'] | null> {
  if (member.url === null) return null;
  const { question, isEqual } = askAbout(own);
  try {
    const url = `${member.url}/tokens/comparison?question=${question}`;
    const { id, answer } = TokenComparison.parse((await askNode(url, options, TIMEOUT_MS)).body);
    // Seen from here, an address such as 127.0.0.1 can belong to another node.
    if (id !== member.id) return null;
    if (answer === null) return 'none';
    return isEqual(answer) ? 'same' : 'different';
  } catch {
    return null;
  }
}
