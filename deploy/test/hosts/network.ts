import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { Host } from './host.js';
import { SystemdHost } from './systemd-host.js';

const ip = (line: string) => execFileSync('ip', line.split(' '));

/** Hosts on one bridge. They have no route to this machine or beyond, and are removed at the end. */
export class Network implements AsyncDisposable {
  readonly #dir = mkdtempSync(join(tmpdir(), 'quorate-hosts-'));
  readonly #bridge = basename(this.#dir);
  readonly #hosts: Host[] = [];
  #names = '127.0.0.1 localhost\n';

  constructor() {
    ip(`netns add ${this.#bridge}`);
    ip(`-n ${this.#bridge} link add name lan up type bridge`);
  }

  add(name: string, ...aliases: string[]): Host {
    return this.#connect(Host, name, aliases);
  }

  /** Adds a host with a running systemd. */
  async boot(name: string): Promise<SystemdHost> {
    const host = this.#connect(SystemdHost, name, []);
    await host.boot();
    return host;
  }

  #connect<T extends Host>(
    Kind: new (...args: ConstructorParameters<typeof Host>) => T,
    name: string,
    aliases: string[],
  ): T {
    const number = this.#hosts.length + 1;
    const namespace = `${this.#bridge}-${number}`;
    const host = new Kind(name, `192.0.2.${number}`, namespace, join(this.#dir, name));
    ip(`netns add ${namespace}`);
    this.#hosts.push(host);
    ip(`-n ${this.#bridge} link add name to${number} type veth peer name eth0 netns ${namespace}`);
    ip(`-n ${this.#bridge} link set to${number} master lan up`);
    ip(`-n ${namespace} address add ${host.address}/24 dev eth0`);
    ip(`-n ${namespace} link set eth0 up`);
    ip(`-n ${namespace} link set lo up`);
    this.#names += `${host.address} ${[name, ...aliases].join(' ')}\n`;
    for (const each of this.#hosts) writeFileSync(each.path('/etc/hosts'), this.#names);
    return host;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const host of this.#hosts) {
      await host.stop('SIGKILL');
      ip(`netns delete ${host.namespace}`);
    }
    ip(`netns delete ${this.#bridge}`);
    rmSync(this.#dir, { recursive: true });
  }
}
