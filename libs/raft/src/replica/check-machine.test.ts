import { expect, onTestFinished, test, vi } from 'vitest';
import { RaftNode } from '../node/raft-node.js';
import { inMemory } from '../node/in-memory.js';
import { Deadlines } from './time/deadlines.js';

const command = Uint8Array.of(1);
const rejected = () => Promise.reject(new Error('later'));

async function open(members: object) {
  const placement = inMemory();
  Reflect.deleteProperty(placement, 'snapshots');
  const node = await RaftNode.open({ ...placement, stateMachine: { apply: vi.fn(), ...members } });
  onTestFinished(() => node.close());
  return node;
}

async function later() {
  await Promise.resolve();
}

test('open rejects an async apply', async () => {
  await expect(open({ apply: later })).rejects.toThrow(/apply is async.*Make it synchronous/);
});

test('open rejects a generator as apply, whose body would never run', async () => {
  function* apply() {
    yield 1;
  }
  await expect(open({ apply })).rejects.toThrow('apply is a generator');
});

test('open rejects a misspelt method of the codec for results', async () => {
  const results = { encod: vi.fn(), decode: vi.fn() } as never;
  const opening = RaftNode.open({ ...inMemory(), results, stateMachine: { apply: vi.fn() } });
  await expect(opening).rejects.toThrow('results has no option encod');
});

test.each(['expired', 'sessionEnded', 'clusterReplaced', 'checkProposal', 'configurationApplied'])(
  'open rejects an async %s',
  async (name) => {
    await expect(open({ raftExtensions: { [name]: later } })).rejects.toThrow(`${name} is async`);
  },
);

test('a promise from apply stops the node, and the command is not acknowledged', async () => {
  const node = await open({ apply: rejected });
  const closed = expect(node.closed).rejects.toThrow('stateMachine.apply returned a promise');
  await expect(node.propose(command)).rejects.toMatchObject({ code: 'stopped' });
  await closed;
});

test.each(['expired', 'sessionEnded', 'resultBytes', 'keptResultsCounted', 'configurationApplied'])(
  'a promise from %s stops the node',
  async (name) => {
    const deadlines = new Deadlines();
    const raftExtensions = { deadlines, [name]: rejected };
    const node = await open({ apply: () => deadlines.set('now', 0), raftExtensions });
    const closed = expect(node.closed).rejects.toThrow(`${name} returned a promise`);
    const useAll = async () => {
      await using session = await node.openSession();
      await session.propose(command);
    };
    await Promise.all([closed, useAll().catch(vi.fn())]);
  },
);

test('a promise from checkProposal rejects the proposal', async () => {
  const apply = vi.fn();
  const node = await open({ apply, raftExtensions: { checkProposal: rejected } });
  await expect(node.propose(command)).rejects.toThrow('checkProposal returned a promise');
  await node.barrier();
  expect(apply).not.toHaveBeenCalled();
});

test('open rejects deadlines and hooks outside of raftExtensions', async () => {
  await expect(open({ deadlines: new Deadlines(), expired: vi.fn() })).rejects.toThrow(
    /has deadlines and expired, but its raftExtensions does not.*raftExtensions = this/,
  );
  for (const name of ['sessionEnded', 'checkProposal', 'resultBytes']) {
    await expect(open({ [name]: vi.fn() })).rejects.toThrow(`{ ${name}: undefined }`);
  }
});

test('a state machine may use the names of extensions for other purposes', async () => {
  const timed = { deadlines: new Deadlines(), expired: vi.fn() };
  const machines = [
    { expired: vi.fn(), features: [1] },
    { ...timed, raftExtensions: timed },
    { sessionEnded: vi.fn(), raftExtensions: { sessionEnded: undefined } },
  ];
  for (const members of machines) await expect(open(members)).resolves.toBeDefined();
});
