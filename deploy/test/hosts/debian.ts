import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

const cache = join(homedir(), '.cache/quorate');

/** Makes a new folder with a small Debian. Only the first call on a machine downloads it. */
export function installDebian(root: string, release: string, packages: readonly string[]): void {
  const options = [
    '--force-check-gpg',
    '--variant=minbase',
    `--include=${packages.join()}`,
    release,
  ];
  const hash = createHash('sha256').update(options.join(' ')).digest('hex');
  const archive = join(cache, `debian-${hash.slice(0, 8)}.tar`);
  if (!existsSync(archive)) download(options, archive);
  mkdirSync(root);
  execFileSync('tar', ['--numeric-owner', '-xf', archive, '-C', root]);
}

function download(options: readonly string[], archive: string): void {
  mkdirSync(cache, { recursive: true });
  const dir = mkdtempSync(join(cache, 'partial-'));
  const [root, file] = [join(dir, 'root'), join(dir, 'root.tar')];
  try {
    // In its own namespace, an interrupted debootstrap leaves no mounts.
    execFileSync('unshare', ['--mount', 'debootstrap', ...options, root], {
      stdio: 'inherit',
      timeout: 600_000,
    });
    execFileSync('tar', ['--exclude=*.deb', '-cf', file, '-C', root, '.']);
    renameSync(file, archive);
  } finally {
    rmSync(dir, { recursive: true });
  }
}
