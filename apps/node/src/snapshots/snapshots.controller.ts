import { Readable } from 'node:stream';
import { Controller, Get, Inject, Post, Query, Req, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { NoQuery, SnapshotTaken } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import type { SnapshotInfo } from '@quorate/raft';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Config } from '../config/config.js';
import { CONFIG } from '../config/config.module.js';
import { content, Endpoint } from '../http/endpoint.js';
import { withoutIdleTimeout } from '../http/idle-timeout.js';
import { RaftService } from '@quorate/nest';
import { savedAt } from '../volume.js';

/** Takes snapshots of this node's state, and exports the latest one as a file. */
@ApiTags('snapshots')
@Controller('snapshot')
export class SnapshotsController {
  constructor(
    @Inject(RaftService) private readonly raft: RaftService,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** Answers once the snapshot is durable. */
  @Post()
  @Endpoint({
    summary: 'Take a snapshot',
    role: 'operator',
    answer: SnapshotTaken,
    errors: [503, 504],
  })
  async takeSnapshot(
    @Query({ schema: NoQuery }) _query: NoQuery,
    @Req() request: FastifyRequest,
  ): Promise<SnapshotTaken> {
    const { index, term, bytes } = await withoutIdleTimeout(request, this.raft.node.snapshot());
    return { index, term, bytes };
  }

  /**
   * Sends the latest snapshot, and takes one if there is none. HEAD never takes one, because it must not change
   * anything. If an error occurs while the file is sent, the connection is closed, so that the client notices.
   */
  @Get()
  @Endpoint({
    summary: "Download this node's latest snapshot",
    role: 'reader',
    answer: content('application/octet-stream', {
      'Quorate-Index': 'Index of the last entry that it covers.',
      'Quorate-Term': 'Term of that entry.',
      'Last-Modified': 'When this node stored it.',
    }),
    errors: [503, 504],
  })
  async getSnapshot(
    @Query({ schema: NoQuery }) _query: NoQuery,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const isHead = request.method === 'HEAD';
    if (isHead && this.raft.node.status.snapshotIndex === 0) {
      throw new HttpError(404, errorBody('snapshot-not-found', 'This node has no snapshot yet.'));
    }
    let description: Promise<Record<string, string>> = Promise.resolve({});
    const pieces = this.raft.node.exportSnapshot({
      chosen: (snapshot) => {
        description = this.describe(snapshot);
      },
    });
    // Wait for the first chunk, because an error before it can still be answered normally.
    const first = await withoutIdleTimeout(request, pieces.next());
    void reply
      .headers(await description)
      .type('application/octet-stream')
      .header('content-disposition', `attachment; filename="${this.config.id}.snapshot"`);
    if (isHead) {
      await pieces.return(undefined);
      void reply.send();
    } else {
      void reply.send(Readable.from(withFirst(first, pieces)));
    }
  }

  /** Headers with the last entry of the snapshot, and the time at which this node stored it. */
  private async describe(snapshot: SnapshotInfo): Promise<Record<string, string>> {
    const time = await savedAt(this.config, snapshot);
    return {
      'quorate-index': String(snapshot.index),
      'quorate-term': String(snapshot.term),
      ...(time !== null && { 'last-modified': time.toUTCString() }),
    };
  }
}

async function* withFirst<T>(first: IteratorResult<T, unknown>, rest: AsyncIterable<T>) {
  if (first.done !== true) yield first.value;
  yield* rest;
}
