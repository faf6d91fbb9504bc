import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { blank, fault, killed, leading, process, status } from '../../../../test/fixtures.js';
import { observed, type Seen } from '../../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../../test/services.js';
import CompareReplicas from './CompareReplicas.svelte';

/** The hash of each member's state. */
let hashes: Record<string, string>;
const asked = new Set<string>();

beforeEach(() => {
  hashes = { n1: 'aa', n2: 'aa', n3: 'aa' };
  asked.clear();
  vi.useFakeTimers();
  vi.stubGlobal('fetch', (url: string) => {
    const id = /n\d/.exec(url)?.[0] ?? `n${Number(/800(\d)/.exec(url)![1]) + 1}`;
    if (!url.includes('/hash')) return Promise.resolve(Response.json(status(id)));
    asked.add(id);
    return Promise.resolve(Response.json({ id, incarnation: id, miss: null, hash: hashes[id] }));
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  sessionStorage.clear();
});

const text = () => document.body.textContent.replaceAll(/\s+/g, ' ');
const click = (name: string) => fireEvent.click(screen.getByRole('button', { name }));

async function compareBy(button: string): Promise<void> {
  await click(button);
  await vi.waitFor(() => screen.getByRole('table'), { timeout: 20_000 });
}

async function compare(seen: Record<string, Seen> = {}, hasStore = true) {
  const services = servicesSeeing(observed(seen));
  Object.defineProperty(services.cluster, 'hasStore', { value: hasStore });
  renderWith(services, CompareReplicas, {});
  await compareBy('Compare replicas');
  return services;
}

const cutFrom = (...peers: string[]) => peers.map((peer) => fault({ id: peer, peer }));
const behind = { appliedIndex: 9 };

test.each<[string, Seen]>([
  ['Its volume is empty', { words: blank('n3') }],
  ['It is paused', { process: process('n3', { state: 'paused' }) }],
  ['It is not running', { process: process('n3', killed) }],
  [
    'It is partitioned from n1 and n2',
    { words: status('n3', { ...behind, faults: cutFrom('n1', 'n2') }) },
  ],
  ['It is partitioned from n1,', { words: status('n3', { ...behind, faults: cutFrom('n1') }) }],
])('the dialog says “%s” without waiting for that member, and can try again', async (why, n3) => {
  const services = await compare({ n3 });
  expect(text()).toContain(`Not compared: ${why}`);
  expect(text()).toMatch(/Not all members could be compared.*n1, n2 agree/);
  expect([...asked]).toEqual(['n1', 'n2']);
  services.see(observed());
  await compareBy('Compare again');
  expect(text()).toContain('is equal on n1, n2, n3.');
});

test.each<[string, Seen]>([
  [
    'is cut off, but has applied the index',
    { words: status('n3', { faults: cutFrom('n1', 'n2') }) },
  ],
  [
    'is behind, but reaches the leader',
    { words: status('n3', { ...behind, faults: cutFrom('n2') }) },
  ],
])('a member that %s is compared', async (_, n3) => {
  await compare({ n1: { words: leading() }, n3 });
  expect(text()).toContain('is equal on n1, n2, n3.');
});

async function repairKeeping(right: string, hasStore = true) {
  hashes.n3 = 'bb';
  const { membership, overlay } = await compare({}, hasStore);
  expect(text()).not.toMatch(/docs\/|\blease/);
  await click(`Show how to keep the state of ${right}`);
  expect(overlay.open).toBe('repair');
  const { warning, steps } = membership.repair!;
  return { warning, commands: steps.flatMap((step) => step.commands ?? []).join('\n') };
}

test('if a quorum has the right state, the repair empties only the other members', async () => {
  const { commands } = await repairKeeping('n1 and n2');
  expect(commands).toMatch(/^mv \S*n3 .*\nnpx quorate members add n3 \S+ --url \S+:8000$/);
});

test.each([true, false])(
  'otherwise the repair restores a backup, and names leases only with a store: %s',
  async (hasStore) => {
    const { warning, commands } = await repairKeeping('n3', hasStore);
    expect(commands).toMatch(
      /^npx quorate snapshot (\S+) --stale --url \S+:8002\n(mv .*\n){3}RAFT_NODE_ID=n3 .* restore \1\n/,
    );
    expect(warning.includes('leases')).toBe(hasStore);
  },
);

test('no repair is offered while a member was not compared', async () => {
  hashes.n2 = 'bb';
  await compare({ n3: { process: process('n3', killed) } });
  expect(text()).toContain('The replicas differ');
  expect(screen.queryByRole('button', { name: /^Show how/ })).toBeNull();
});
