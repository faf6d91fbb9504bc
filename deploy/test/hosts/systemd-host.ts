import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { Program } from '@quorate/test-kit';
import { installDebian } from './debian.js';
import { Host, nodePrefix } from './host.js';

/**
 * A Debian with a real systemd, in a container. It shares only Node.js with this machine.
 * Run one at a time: on a machine without systemd, two would share their control group.
 */
export class SystemdHost extends Host {
  #container?: Program;

  protected override makeRoot(root: string): void {
    // Node.js needs the two libraries.
    installDebian(root, 'bookworm', [
      'systemd',
      'systemd-sysv',
      'dbus',
      'curl',
      'libstdc++6',
      'libatomic1',
    ]);
    for (const name of ['node', 'npm']) {
      symlinkSync(`/opt/runtime/bin/${name}`, this.path(`/usr/local/bin/${name}`));
    }
  }

  protected override enter(user: string): string[] {
    const { pid } = this.#container!;
    const systemd = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim();
    // While it starts, systemd-nspawn has other children, which still see the files of this machine.
    if (readFileSync(`/proc/${systemd}/comm`, 'utf8') !== 'systemd\n') {
      throw new Error(`${this.name} has not booted yet.`);
    }
    return `nsenter --all --target ${systemd} chroot --userspec=${user} / env --chdir=/home`.split(
      ' ',
    );
  }

  async boot(): Promise<void> {
    const args = [
      '--boot',
      `--directory=${this.root}`,
      `--machine=${this.namespace}`,
      `--network-namespace-path=/run/netns/${this.namespace}`,
      `--bind-ro=${nodePrefix}:/opt/runtime`,
      '--register=no',
      '--link-journal=no',
      '--resolv-conf=off',
      '--timezone=off',
      '--console=read-only',
      // Only a systemd on this machine could give the container a unit of its own.
      ...(existsSync('/run/systemd/system') ? [] : ['--keep-unit']),
    ];
    this.#container = new Program('systemd-nspawn', args, {
      // A tmpfs would hide /tmp from `path`.
      env: { ...process.env, SYSTEMD_NSPAWN_TMPFS_TMP: '0' },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    await this.#container.until(
      'it has booted',
      () => this.run('systemctl is-active multi-user.target'),
      { withinMs: 100_000 },
    );
    // A test that fails shows this output.
    this.start('journalctl --follow --output cat --unit quorate --unit quorate-backup');
  }

  /** Ends its commands, and shuts it down. Its files stay for the next `boot`. */
  override async stop(signal?: NodeJS.Signals): Promise<void> {
    await super.stop(signal);
    await this.#container?.stop();
  }
}
