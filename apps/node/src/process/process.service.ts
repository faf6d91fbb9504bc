import { Inject, Injectable } from '@nestjs/common';
import { type ProcessControl, processControlObstacle } from '@quorate/contract';
import { Certificates } from '@quorate/embed/internals';
import { errorBody, HttpError } from '@quorate/http';
import { RaftService } from '@quorate/nest';
import type { ServerConfig } from '@quorate/settings';
import { readTokens } from '../access/tokens.js';
import { CONFIG, OWN_PROCESS } from '../injection-tokens.js';

/** Only the node program supplies this: the process of an embedded node belongs to its application. */
export interface OwnProcess {
  readonly kill: () => void;
  readonly restart: () => void;
  /** Whether the local cluster's supervisor controls the process. */
  readonly isSupervised: boolean;
}

/** Decides whether a request may kill or restart this node. As with all fault injection, the quorum is not checked. */
@Injectable()
export class ProcessService {
  constructor(
    private readonly raft: RaftService,
    @Inject(CONFIG) private readonly config: ServerConfig,
    @Inject(OWN_PROCESS) private readonly own: OwnProcess | null,
    private readonly certificates: Certificates,
  ) {}

  /** `chaos-off` comes last, because its advice is useless or harmful in the other cases. */
  get control(): ProcessControl {
    if (this.own === null) return 'embedded';
    if (this.raft.node.internals.isVolumeLost()) return 'volume-lost';
    if (this.own.isSupervised) return 'supervised';
    return this.config.chaos ? 'offered' : 'chaos-off';
  }

  /** @throws HttpError 404, 409 unless this is the intended node, and it offers control of its process */
  async processOf(intendedId = this.config.id): Promise<OwnProcess> {
    const { own, config } = this;
    if (intendedId !== config.id) {
      const message = `This node is ${config.id}, not '${intendedId}'. Send the request to that node's own address. Nothing was changed.`;
      throw new HttpError(409, errorBody('conflict', message));
    }
    let { control } = this;
    // The node notices a loss only after a grace period.
    if (control === 'offered' && !(await this.raft.node.internals.isVolumeInPlace())) {
      control = 'volume-lost';
    }
    if (own !== null && control === 'offered') return own;
    const message = `${processControlObstacle(config.id, control)} Nothing was changed.`;
    if (control === 'chaos-off') throw new HttpError(404, errorBody(control, message));
    throw new HttpError(409, errorBody('conflict', message));
  }

  /** @throws HttpError 409 if a start or its TLS self-test would fail on a file. Only a running node has valid earlier contents to keep */
  async checkStartFiles(): Promise<void> {
    const { config, certificates } = this;
    try {
      if (config.tokensFile !== null) readTokens(config.tokensFile);
      for (const each of [certificates.https, certificates.peers]) await each?.checkFiles();
    } catch (error) {
      const message = `${config.id} could not start again: ${(error as Error).message}. Fix the file first. Nothing was changed.`;
      throw new HttpError(409, errorBody('conflict', message));
    }
  }
}
