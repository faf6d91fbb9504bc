import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, Program, temporaryFolder, userEnvironment } from '@quorate/test-kit';
import { installDebian } from '../hosts/debian.js';
import { pathOf, textOf } from '../shipped.js';

/** Registers a cleanup step. The steps must run in reverse order. */
type AtEnd = (end: () => Promise<unknown>) => void;

const baseImages = textOf('Dockerfile').match(/(?<=^FROM )\S+/gm)!;
const packages = 'docker.io docker-cli docker-compose docker-buildx iproute2 busybox-static';

/** A Docker engine that has the base images, and a shell that uses it. */
export class Engine {
  /** A temporary folder that the engine can mount. Programs in its `bin` come first on the PATH. */
  readonly dir: string;
  readonly #temporary: string;
  readonly #env: NodeJS.ProcessEnv;
  /** A command that runs its further arguments where the engine publishes its ports. */
  #enter: readonly string[] = ['env'];

  private constructor(private readonly atEnd: AtEnd) {
    this.#temporary = temporaryFolder(atEnd);
    this.dir = join(this.#temporary, 'work');
    mkdirSync(join(this.dir, 'bin'), { recursive: true });
    // COMPOSE_FILE or QUORATE_URL would direct a command at the developer's own cluster.
    const kept = Object.entries(userEnvironment).filter(
      ([name]) => !/^(COMPOSE|QUORATE)_/.test(name),
    );
    this.#env = { ...Object.fromEntries(kept), PATH: `${this.dir}/bin:${process.env.PATH}` };
  }

  /** Prefers this machine's engine with the official base images. `DOCKER_ENGINE=private` never contacts that engine. */
  static async open(atEnd: AtEnd): Promise<Engine> {
    const engine = new Engine(atEnd);
    const obstacle =
      process.env.DOCKER_ENGINE === 'private'
        ? 'DOCKER_ENGINE is private.'
        : await engine.#useOwnEngine().catch(String);
    if (obstacle === undefined) return engine;
    console.log(`This machine's Docker engine is not used: ${obstacle}`);
    await engine.#startPrivateEngine();
    return engine;
  }

  /** Runs a script in bash. Resolves with its standard output if it succeeds. */
  async run(script: string, cwd = this.dir): Promise<string> {
    const program = this.start(script, cwd);
    if ((await program.exit).code === 0) return program.stdout;
    throw program.failure('failed');
  }

  start(script: string, cwd = this.dir): Program {
    const [command, ...args] = [...this.#enter, 'bash', '-eo', 'pipefail', '-c', script];
    return new Program(command, args, {
      name: script,
      cwd,
      env: this.#env,
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
  }

  async #useOwnEngine(): Promise<void> {
    await this.run('docker info; docker compose version; docker buildx version');
    for (const image of baseImages) {
      // Pulling an image that is present could move the developer's tag.
      if ((await this.run(`docker images --quiet ${image}`)) !== '') continue;
      await this.run(`docker pull ${image}`);
      this.atEnd(() => this.run(`docker rmi ${image}`));
    }
    console.log(`Using this machine's Docker engine, and its ${baseImages.join(' and ')}.`);
  }

  async #startPrivateEngine(): Promise<void> {
    await this.run('test "$(uname) $(id -u)" = "Linux 0"; debootstrap --version').catch(() => {
      throw new Error(
        'These tests need Docker with Compose and Buildx. For a private engine, they need Linux, root, and the Debian packages debootstrap and debian-archive-keyring.',
      );
    });
    const root = join(this.#temporary, 'root');
    installDebian(root, 'trixie', packages.split(' '));
    const namespaces = ['--net', '--mount', '--pid', '--cgroup', '--ipc', '--kill-child'];
    const script = ['sh', pathOf('test/docker/private-engine.sh'), root, this.dir];
    const daemon = new Program('unshare', [...namespaces, ...script], {
      env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin' },
      // Ctrl-C must not kill it before it has removed its cgroups. Its input also ends when this process does.
      detached: true,
    });
    this.atEnd(() => {
      daemon.child.stdin?.end();
      return daemon.exit;
    });
    await daemon.printed('The engine is starting');
    const pid = readFileSync(`/proc/${daemon.pid}/task/${daemon.pid}/children`, 'utf8').trim();
    this.#enter = ['nsenter', '--target', pid, '--net'];
    // The empty environment keeps DOCKER_HOST and the developer's contexts away from this client.
    const client = `nsenter --target ${pid} --mount --pid env -i -C "$PWD" HOME=/root PATH=/usr/bin docker`;
    writeFileSync(join(this.dir, 'bin/docker'), `#!/bin/sh\nexec ${client} "$@"\n`, {
      mode: 0o755,
    });
    await eventually(() => this.run('docker info'));
    await this.run(
      `sh '${pathOf('test/docker/stand-ins.sh')}' ${root}/usr/bin/busybox ${baseImages.join(' ')}`,
    );
    console.log(
      `Using a private engine with STAND-INS for ${baseImages.join(' and ')}: BusyBox, glibc and Node.js ${process.version}. The official images are not tested.`,
    );
  }
}
