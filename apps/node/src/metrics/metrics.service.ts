import { Injectable } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import { Certificates, NodeMachine } from '@quorate/embed/internals';
import { RaftService } from '@quorate/nest';
import { NodeBudget, type Principal, storeMetrics, WatchService } from '@quorate/services';
import type { FastifyInstance } from 'fastify';
import { ClusterService } from '../cluster/cluster.service.js';
import { exposition } from './exposition.js';
import { metricsOf } from './metrics.js';
import { RequestCounter } from './request-counter.js';

/** Collects the metrics of this node, for Prometheus and for the dashboard. */
@Injectable()
export class MetricsService {
  constructor(
    private readonly raft: RaftService,
    private readonly machine: NodeMachine,
    private readonly budget: NodeBudget,
    private readonly watches: WatchService,
    private readonly cluster: ClusterService,
    private readonly certificates: Certificates,
    private readonly requests: RequestCounter,
    private readonly http: HttpAdapterHost,
  ) {}

  /** The metrics that the caller may see, in the Prometheus text format. */
  scrape(caller: Principal | undefined): string {
    const { raft, machine, budget, watches, cluster, certificates, requests } = this;
    const { connections } = this.http.httpAdapter.getInstance<FastifyInstance>();
    const sources = { raft, machine, budget, watches, cluster, certificates, requests };
    return exposition(metricsOf({ ...sources, connections, caller }));
  }

  /** The cumulative values from which `MetricsSampler` computes the dashboard's rates. */
  totals() {
    const store = storeMetrics(this.machine.store, this.watches.hub, this.budget);
    return { ...this.raft.node.metrics(), store };
  }
}
