import { Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { Certificates } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { NodeBudget, type NodeMetrics, type Principal } from '@quorate/services';
import type { FastifyInstance } from 'fastify';
import { ClusterService } from '../cluster/cluster.service.js';
import { exposition, type Metric } from './exposition.js';
import { metricsOf } from './metrics.js';
import { RequestCounter } from './request-counter.js';

/** The metrics that another module contributes. */
export interface MetricSource {
  metrics(caller: Principal | undefined): Metric[];
  /** Its part of `MetricsService.totals`. */
  totals(): Partial<NodeMetrics>;
}

/** Collects the metrics of this node, for Prometheus and for the dashboard. */
@Injectable()
export class MetricsService {
  readonly #added: MetricSource[] = [];

  constructor(
    private readonly raft: RaftService,
    private readonly budget: NodeBudget,
    private readonly cluster: ClusterService,
    private readonly certificates: Certificates,
    private readonly requests: RequestCounter,
    private readonly http: HttpAdapterHost,
  ) {}

  add(source: MetricSource): void {
    this.#added.push(source);
  }

  /** The metrics that the caller may see, in the Prometheus text format. */
  scrape(caller: Principal | undefined): string {
    const { raft, budget, cluster, certificates, requests } = this;
    const { connections } = this.http.httpAdapter.getInstance<FastifyInstance>();
    const sources = { raft, budget, cluster, certificates, requests };
    const added = this.#added.flatMap((source) => source.metrics(caller));
    return exposition([...metricsOf({ ...sources, connections, caller }), ...added]);
  }

  /** The cumulative values from which `MetricsSampler` computes the dashboard's rates. */
  totals(): NodeMetrics {
    const totals = this.raft.node.metrics();
    for (const source of this.#added) Object.assign(totals, source.totals());
    return totals;
  }
}
