import { once } from 'node:events';
import { readFileSync, readlinkSync } from 'node:fs';
import { Program } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startKillGuard } from './kill-guard.js';

const hourMs = 3_600_000;

/** Closing the guard's input has the same effect as the death of this process. */
async function guarded(commands: string, graceMs: number) {
  const command = new Program('sh', ['-c', commands], { detached: true });
  onTestFinished(() => command.signal('SIGKILL'));
  await command.printed('started');
  const guard = startKillGuard(command.pid, graceMs)!;
  onTestFinished(() => void guard.kill('SIGKILL'));
  return { command, guard, guardExit: once(guard, 'exit') };
}

it('the guard sends SIGTERM, allows the grace period, and exits as soon as the group has ended', async () => {
  const { command, guard, guardExit } = await guarded(
    'trap "echo stopping; read line; exit 3" TERM; echo started; read line',
    hourMs,
  );
  guard.stdin!.end();
  await command.printed('stopping');
  command.child.stdin!.end();
  expect(await command.exit).toMatchObject({ code: 3 });
  await guardExit;
});

it('the guard sends SIGKILL to a group that outlasts the grace period', async () => {
  const { command, guard } = await guarded('trap "" TERM; echo started; sleep 600; true', 200);
  guard.stdin!.end();
  expect(await command.exit).toMatchObject({ signal: 'SIGKILL' });
});

it.runIf(process.platform === 'linux')(
  'the guard inherits only PATH, and no standard stream',
  async () => {
    const { guard } = await guarded('echo started; read line', hourMs);
    const environment = () => readFileSync(`/proc/${guard.pid}/environ`, 'utf8');
    await expect.poll(environment).toBe(`PATH=${process.env.PATH}\0`);
    const outputs = [1, 2].map((descriptor) => readlinkSync(`/proc/${guard.pid}/fd/${descriptor}`));
    expect(outputs).toEqual(['/dev/null', '/dev/null']);
  },
);

it('a guard that cannot start causes no error', () => {
  vi.stubEnv('PATH', 'x'.repeat(4_000_000));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(startKillGuard(2 ** 30, hourMs)).toBeNull();
});
