import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { pathOf } from '../shipped.js';

declare module 'vitest' {
  interface ProvidedContext {
    packageFile: string;
  }
}

const needs = {
  'root on Linux': 'test "$(uname) $(id -u)" = "Linux 0"',
  'ip (iproute2)': 'ip -V',
  curl: 'curl --version',
  openssl: 'openssl version',
  prometheus: 'prometheus --version && promtool --version',
  'systemd-nspawn (systemd-container)': 'systemd-nspawn --version',
  debootstrap: 'debootstrap --version',
  'debian-archive-keyring': 'test -e /usr/share/keyrings/debian-archive-keyring.gpg',
};

/** Checks the machine, and packs the package. */
export function setup(project: TestProject): () => void {
  const missing = Object.entries(needs)
    .filter(([, check]) => spawnSync(check, { shell: true }).status !== 0)
    .map(([name]) => name);
  if (missing.length > 0) throw new Error(`The deployment tests need: ${missing.join(', ')}.`);

  const dir = mkdtempSync(join(tmpdir(), 'quorate-packed-'));
  const name = execFileSync('npm', ['pack', '--silent', '--pack-destination', dir], {
    cwd: pathOf('..'),
    encoding: 'utf8',
  });
  project.provide('packageFile', join(dir, name.trim()));
  return () => rmSync(dir, { recursive: true });
}
