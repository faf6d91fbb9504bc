import { chmodSync, cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { eventually, Program } from '@quorate/test-kit';
import { inject, onTestFailed } from 'vitest';
import { Commands, pathOf } from '../shipped.js';

/** A script for bash, or a program with its arguments. */
type Command = string | readonly string[];

export interface RunOptions {
  /** uid:gid */
  readonly user?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** Where Node.js and npm are installed on this machine. */
export const nodePrefix = join(process.execPath, '../..');

const environment = {
  PATH: '/usr/local/bin:/opt/node/bin:/usr/bin:/usr/sbin',
  HOME: '/home',
  npm_config_prefix: '/usr/local',
  npm_config_offline: 'true',
};

/** A machine with its own network and files. It shares only /usr and Node.js with this one, to read. */
export class Host {
  readonly #programs: Program[] = [];

  constructor(
    readonly name: string,
    readonly address: string,
    readonly namespace: string,
    protected readonly root: string,
  ) {
    this.makeRoot(root);
    onTestFailed(() => console.log(`${name}:\n${this.log.slice(-2000)}`));
  }

  protected makeRoot(root: string): void {
    for (const dir of 'dev etc home local/bin opt/node proc tmp usr var/lib'.split(' ')) {
      mkdirSync(join(root, dir), { recursive: true });
    }
    for (const dir of ['bin', 'lib', 'lib64']) symlinkSync(`usr/${dir}`, join(root, dir));
    for (const file of ['/dev/null', '/etc/group']) writeFileSync(this.path(file), '');
    writeFileSync(this.path('/etc/nsswitch.conf'), 'hosts: files\n');
    chmodSync(this.path('/tmp'), 0o1777);
  }

  /** The command that runs its further arguments in /home of this host. */
  protected enter(user: string): string[] {
    return ['sh', pathOf('test/hosts/enter.sh'), this.root, nodePrefix, user];
  }

  /** The output of all its commands. */
  get log(): string {
    return this.#programs.map(({ output }) => output).join('');
  }

  /** Where a file of this host is on this machine. */
  path(file: string): string {
    return join(this.root, resolve('/home', file));
  }

  copy(file: string, to: Host, target = file): void {
    cpSync(this.path(file), to.path(target), { recursive: true });
  }

  /** Copies a file or a folder as `scp -r` does, which follows links. */
  async send(file: string, to: Host, target: string): Promise<void> {
    await this.run(`rm -rf /tmp/sent; cp -rL ${file} /tmp/sent`);
    this.copy('/tmp/sent', to, target);
  }

  async install(): Promise<void> {
    const file = inject('packageFile');
    cpSync(file, this.path(basename(file)));
    await this.run(new Commands('../docs/operations/set-up.md').with('npm install'));
  }

  /** Resolves with the output if the command succeeds. */
  async run(command: Command, options?: RunOptions): Promise<string> {
    const program = this.start(command, options);
    if ((await program.exit).code === 0) return program.stdout;
    throw program.failure('failed');
  }

  /** Runs a script in a shell that has the settings of `quorate init` for clients. */
  operate(script: string): Promise<string> {
    return this.run(`. quorate-cluster/client.sh\n${script}`);
  }

  /** Waits until this host gets a 200 from the address, with the authority of `quorate init`. */
  async reaches(url: string): Promise<void> {
    await eventually(() => this.run(`curl -sSf --cacert quorate-cluster/ca.pem ${url}`));
  }

  start(command: Command, { user = '0:0', env }: RunOptions = {}) {
    const words =
      typeof command === 'string' ? ['bash', '-eo', 'pipefail', '-c', command] : command;
    const args = ['netns', 'exec', this.namespace, ...this.enter(user), ...words];
    const program = new Program('ip', args, {
      name: `${this.name}: ${String(command)}`,
      env: { ...environment, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    this.#programs.push(program);
    return program;
  }

  /** Ends all its commands. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    for (const program of this.#programs) if (program.isRunning) await program.end(signal);
  }
}
