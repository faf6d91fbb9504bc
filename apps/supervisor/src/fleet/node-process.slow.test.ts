import { ChildProcess, execFileSync } from 'node:child_process';
import type { ProcessState } from '@quorate/contract';
import { eventually, freePorts, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { fakeNode } from '../../test/fixtures.js';
import { NodeProcess } from './node-process.js';

async function nodeProcess(misbehaviour = '') {
  const port = await freePorts(1);
  const states: ProcessState[] = [];
  const volume = temporaryFolder(onTestFinished);
  const node: NodeProcess = new NodeProcess({
    place: { id: 'n1', httpPort: port, raftPort: port, toJoin: false },
    script: fakeNode,
    linkHost: 'localhost',
    token: null,
    volume,
    checkStart: () => undefined,
    env: () => ({
      ...process.env,
      HTTP_SERVER_PORT: String(port),
      RAFT_NODE_ID: 'n1',
      RAFT_VOLUME_DIR: volume,
      FAKE_NODE: misbehaviour,
    }),
    changed: (what) => {
      if (what === 'state') states.push(node.state);
    },
  });
  onTestFinished(() => node.kill());
  return { node, states };
}

/** The state of a process. `T` means stopped by a signal. */
function kernelState(pid: number | null): string | undefined {
  return execFileSync('ps', ['-o', 'state=', '-p', `${pid ?? 0}`], { encoding: 'utf8' }).trim()[0];
}

it('is running when the node answers, and shuts down when it is stopped', async () => {
  const { node, states } = await nodeProcess();
  expect(node.describe()).toMatchObject({ state: 'exited', pid: null, restarts: 0 });
  await node.start();
  expect(states).toEqual(['starting', 'running']);
  expect(node.describe()).toMatchObject({ state: 'running', restarts: 0, exitCode: null });
  await eventually(() => expect(node.describe().log[0]).toContain('listening'));

  await node.stop();
  expect(states.slice(2)).toEqual(['stopping', 'exited']);
  expect(node.describe()).toMatchObject({ pid: null, exitCode: 0, exitSignal: null });
  expect(node.crashed).toBe(false);
});

it('is killed when it does not stop within 5 seconds', async () => {
  const { node } = await nodeProcess('ignores SIGTERM');
  await node.start();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const kill = vi.spyOn(ChildProcess.prototype, 'kill');
  onTestFinished(() => kill.mockRestore());
  const stopped = node.stop();
  await vi.advanceTimersByTimeAsync(4999);
  expect(kill).not.toHaveBeenCalledWith('SIGKILL');
  await vi.advanceTimersByTimeAsync(1);
  await stopped;
  expect(node.describe()).toMatchObject({ state: 'exited', exitSignal: 'SIGKILL' });
});

it('does not run while it is paused, continues in the same process, and can be killed while it is paused', async () => {
  const { node } = await nodeProcess();
  await node.start();
  const { pid } = node;
  node.pause();
  expect(node.state).toBe('paused');
  await eventually(() => expect(kernelState(pid)).toBe('T'));
  node.resume();
  expect(node.state).toBe('running');
  await eventually(() => expect(kernelState(pid)).not.toBe('T'));
  expect(node.pid).toBe(pid);
  node.pause();
  await node.kill();
  expect(node.describe()).toMatchObject({ state: 'exited', exitSignal: 'SIGKILL' });
});

it('can be stopped while it is starting', async () => {
  const { node } = await nodeProcess('never answers');
  const start = node.start();
  const failure = expect(start).rejects.toThrow('cannot start');
  await eventually(() => expect(node.describe().log).not.toHaveLength(0));
  await node.stop();
  await failure;
  expect(node.crashed).toBe(false);
});

it('counts its restarts, and runs in a new process after each', async () => {
  const { node } = await nodeProcess();
  await node.start();
  const { pid } = node;
  await node.restart();
  expect(node.describe()).toMatchObject({ state: 'running', restarts: 1 });
  expect(node.pid).not.toBe(pid);
});

it('starts despite other IPC messages, such as those of `node --watch`', async () => {
  const { node } = await nodeProcess('sends other messages');
  await node.start();
  expect(node.state).toBe('running');
});

it('fails to start with the cause that the node gives', async () => {
  const { node } = await nodeProcess('finds its port in use');
  await expect(node.start()).rejects.toThrow(/^n1 did not start: port \d+ is in use\.$/);
});

it('reports exit code and last log lines when it ends unexpectedly', async () => {
  const { node } = await nodeProcess('crashes');
  await expect(node.start()).rejects.toThrow('n1 ended with code 7');
  expect(node.crashed).toBe(true);
  await eventually(() => expect(node.exitReport()).toContain('the disk is on fire'));
});

it('ignores an action that changes nothing, and refuses one that its state does not allow', async () => {
  const { node } = await nodeProcess();
  expect(() => node.pause()).toThrow('n1 is exited: it cannot pause now');
  expect(() => node.resume()).toThrow('cannot resume');
  await node.stop();
  await node.kill();
  await node.start();
  await node.start();
  node.resume();
  node.pause();
  node.pause();
  await expect(node.start()).rejects.toThrow('n1 is paused');
  expect(node.describe().restarts).toBe(0);
});

it('cannot be started again after it was retired', async () => {
  const { node } = await nodeProcess();
  await node.start();
  const restart = node.restart();
  const failure = expect(restart).rejects.toThrow('stopping');
  await node.retire();
  await failure;
  expect(node.state).toBe('exited');
});
