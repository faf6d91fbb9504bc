import { writeFileSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import { eventually, type Program, until } from '@quorate/test-kit';
import { value } from '../load/load.js';
import { Cluster, type Member, nodes, startChild } from './cluster.js';
import { directNetwork } from './network.js';
import { natsProgram } from './peers.js';

export const natsBucket = 'bench';

interface Server extends Member {
  readonly name: string;
  /** For clients. */
  readonly address: string;
}

/** NATS servers that sync each write, with one key-value bucket that has a replica on each. */
export class NatsCluster extends Cluster<Server> {
  readonly name = 'nats';

  static async start(parent: string, network = directNetwork): Promise<NatsCluster> {
    const dir = await mkdtemp(join(parent, 'nats-'));
    const first = await network.ports(2 * nodes);
    const routes = Array.from(
      { length: nodes },
      (_, at) => `${network.host}:${first + 2 * at + 1}`,
    );
    const members = routes.map((route, at) => {
      const [name, address] = [`s${at + 1}`, `${network.host}:${first + 2 * at}`];
      const config = {
        server_name: name,
        listen: address.replace(network.host, '127.0.0.1'),
        client_advertise: address,
        jetstream: { store_dir: join(dir, name), sync_interval: 'always' },
        cluster: {
          name: 'bench',
          listen: route.replace(network.host, '127.0.0.1'),
          advertise: route,
          routes: routes.map((one) => `nats://${one}`),
        },
      };
      writeFileSync(join(dir, `${name}.conf`), JSON.stringify(config, null, 2));
      return { name, address, program: launch(dir, name) };
    });
    const cluster = new NatsCluster(dir, members);
    await eventually(() =>
      cluster.#withBuckets((buckets) => buckets.create(natsBucket, { replicas: nodes })),
    );
    return cluster;
  }

  /** The address of the server that leads the bucket. */
  leaderAddress(): Promise<string> {
    return until('a leader of the NATS bucket', () =>
      this.#withBuckets(async (buckets) => {
        const { streamInfo } = await (await buckets.open(natsBucket)).status();
        const leader = this.members.find(({ name }) => name === streamInfo.cluster?.leader);
        return leader?.address;
      }),
    );
  }

  async writeOnce(): Promise<void> {
    await this.#withBuckets(async (buckets) => (await buckets.open(natsBucket)).put('once', value));
  }

  override restartKilled(): Promise<void> {
    for (const member of this.members) {
      if (!member.program.isRunning) member.program = launch(this.dir, member.name);
    }
    return Promise.resolve();
  }

  async #withBuckets<T>(use: (buckets: Kvm) => Promise<T>): Promise<T> {
    const connection = await connect({ servers: this.members.map(({ address }) => address) });
    try {
      // Without a leader, NATS does not answer at all.
      return await use(new Kvm(jetstream(connection, { timeout: 1000 })));
    } finally {
      await connection.close();
    }
  }
}

function launch(dir: string, name: string): Program {
  return startChild(name, natsProgram, ['--config', join(dir, `${name}.conf`)]);
}
