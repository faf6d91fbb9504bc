import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Commands } from './shipped.js';

const docs = new Commands(
  '../docs/operations/deploy.md',
  '../docs/operations/back-up.md',
  '../docs/reference/command-line.md',
);

const bash = (script: string, cwd?: string) =>
  spawnSync('bash', ['-c', script], { cwd, encoding: 'utf8' });

/** The commands that a block runs if the one at this position fails. */
function stepsOf(block: string, failing = -1): string[] {
  const mocks = `step=0
    quorate() { echo "$*"; ((step++ != ${failing})); }
    kubectl() { quorate "$@"; }`;
  return bash(`${mocks}\n${block}`).stdout.trim().split('\n');
}

describe('the restore in a pod', () => {
  const block = docs.with('kubernetes-restore.yaml');

  it('verifies the backup first, and stops at any failed step', () => {
    const steps = stepsOf(block);
    expect(steps[0]).toBe('verify backup.snapshot');
    for (const at of steps.keys()) expect(stepsOf(block, at)).toEqual(steps.slice(0, at + 1));
  });

  it("deletes an earlier attempt's pod, which would block the deletion of its volume", () => {
    expect(stepsOf(block).join()).toMatch(/pod quorate-restore --ignore-not-found.*delete pvc/);
  });
});

it.each([
  ['backup.snapshot.gz', 'snapshot', docs.with('| gzip')],
  ['backup.snapshot.gz', 'verify', docs.with('| gzip')],
  ['config.jsonl', 'export', docs.with('config.partial')],
  ['flags.jsonl', 'export', docs.with('flags.partial')],
  ['env', 'cat', docs.with('/etc/quorate-backup/env').replaceAll('/etc/quorate-backup/', '')],
])('a sample replaces %s only if `%s` succeeds', (name, command, block) => {
  const folder = temporaryFolder(onTestFinished);
  writeFileSync(join(folder, name), 'old');
  const contentAfter = (failing: string) => {
    const mocks = `QUORATE_URL=unused
      quorate() { command cat >/dev/null; echo new; [ "$1" != ${failing} ]; }
      cat() { quorate cat; }
      for name in systemd-sysusers install consul curl etcdctl; do eval "$name() { :; }"; done`;
    bash(`${mocks}\n${block}`, folder);
    return readFileSync(join(folder, name), 'utf8');
  };
  expect(contentAfter(command)).toBe('old');
  expect(contentAfter('none')).not.toBe('old');
});
