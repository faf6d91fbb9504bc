import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { blank, killed, leading, member, process, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import RecoveryBanner from './RecoveryBanner.svelte';
import RepairDialog from './RepairDialog.svelte';

const members = [member('n1'), member('n2'), member('n3'), member('n4', 'learner')].map((one) => ({
  ...one,
  incarnation: 'old',
}));
const running = (id: string, lastIndex = 10): Seen => ({
  process: null,
  words: status(id, { members, leader: null, lastIndex }),
});
const silent = (id: string): Seen => ({ ...running(id, 99), ageMs: 9_000 });
const elsewhere = members.map(({ id, url }) => ({ id, url: url ?? '' }));
const viewOf = (seen: Record<string, Seen>) => observed(seen, { elsewhere });
const twoDown = { n1: silent('n1'), n2: silent('n2'), n3: running('n3'), n4: running('n4', 11) };

afterEach(() => sessionStorage.clear());

function open(view = viewOf(twoDown), hasStore = true) {
  const services = servicesSeeing(view);
  Object.defineProperty(services.cluster, 'hasStore', { value: hasStore });
  renderWith(services, RecoveryBanner, {});
  renderWith(services, RepairDialog, {});
  return services;
}

const text = () => document.body.textContent.replaceAll(/\s+/g, ' ');
const showCommands = () => fireEvent.click(screen.getByRole('button', { name: /^Show the/ }));
const commands = () =>
  [...document.querySelectorAll('pre')].flatMap((one) => one.textContent.split('\n'));

test('the dialog first names the stopped voters, and shows no command', () => {
  open();
  expect(text()).toMatch(/Start n1 and n2 with their data.*loses nothing.*does not run n1/);
  expect(commands()).toEqual([]);
});

test('the commands check the quorum, recover the newest running log, restore the roles, and stay while nodes stop', async () => {
  const services = open();
  await showCommands();
  services.see(viewOf({ ...twoDown, n4: silent('n4') }));
  const url = '--url http://127.0.0.1:8003';
  expect(text()).toContain('Stop n4 and n3.');
  expect(commands()).toEqual([
    ...elsewhere.map((one) => `npx quorate health --url ${one.url}`),
    "RAFT_NODE_ID=n4 npx quorate recover --reason 'the quorum is lost'",
    `npx quorate members add n1 127.0.0.1:9000 ${url}`,
    `npx quorate members add n2 127.0.0.1:9001 ${url}`,
    `npx quorate members add n3 127.0.0.1:9002 ${url}`,
    `npx quorate members demote n4 ${url}`,
  ]);
});

test('the commands disappear if the cluster elects a leader after all', async () => {
  const services = open();
  await showCommands();
  services.see(observed());
  expect([commands(), text()]).toEqual([[], expect.stringContaining('needs no recovery')]);
});

test('beside a member that was started by hand, the command names the volume of a local node', async () => {
  open(observed({ n1: { words: blank('n1') }, n2: { process: null, words: blank('n2') } }));
  expect(text()).toMatch(/lost permanently.*does not run n2/);
  await showCommands();
  expect(commands()[1]).toMatch(/^RAFT_NODE_ID=n3 RAFT_VOLUME_DIR=\S*\/volumes\/n3 npx/);
});

test('a local cluster gets no commands, because the page can recover it', () => {
  const down = (id: string) => ({ process: process(id, killed) });
  open(observed({ n1: down('n1'), n2: down('n2') }));
  expect(text()).toMatch(/Start n1 and n2.*offers Recover/);
  expect(screen.queryByRole('button', { name: /^Show the/ })).toBeNull();
});

test('the steps outlast the survivors and a reload, until the user leaves the repair', async () => {
  open();
  await showCommands();
  const shown = commands();
  cleanup();
  open(viewOf({ ...twoDown, n3: silent('n3'), n4: silent('n4') }));
  expect(commands()).toEqual(shown);
  expect(text()).not.toContain('backup');
  await fireEvent.click(screen.getByRole('button', { name: 'Leave the repair' }));
  cleanup();
  open();
  expect(commands()).toEqual([]);
});

test('the steps stay until all members are back in their roles, and a later outage has none', async () => {
  const services = open();
  await showCommands();
  const recovered = (...now: typeof members) => {
    const changes = { clusterId: 'c2', members: now };
    const of = (id: string) => ({ words: (id === 'n1' ? leading : status)(id, changes) });
    return viewOf({ n1: of('n1'), n2: of('n2'), n3: of('n3'), n4: of('n4') });
  };
  const back = members.map((one) => (one.id === 'n4' ? one : { ...one, incarnation: 'new' }));
  for (const unfinished of [back.slice(0, 3), back.with(3, { ...back[3]!, role: 'voter' })]) {
    services.see(recovered(...unfinished));
    expect(text()).toContain('Stop n4 and n3.');
  }
  services.see(recovered(...back));
  services.see(viewOf(twoDown));
  expect([commands(), screen.queryByRole('region')]).toEqual([[], null]);
});

test('the steps say how to keep each old volume, and start no node that already runs empty', async () => {
  const of = (id: string, lastIndex = 10) => ({ words: running(id, lastIndex).words! });
  open(observed({ n1: { words: blank('n1') }, n2: silent('n2'), n3: of('n3'), n4: of('n4', 11) }));
  await showCommands();
  expect(text()).toMatch(
    /Keep the old volumes of n2 and n3.*For n2, move.*Start n2 and n3 with empty/,
  );
  expect(commands().filter((one) => one.startsWith('mv'))).toEqual([
    expect.stringMatching(/^mv (\S*\/volumes\/n3) \1\.old-c1$/),
  ]);
});

test.each([true, false])('the warning names leases only with a store: %s', async (hasStore) => {
  open(viewOf(twoDown), hasStore);
  await showCommands();
  expect(text().includes('leases')).toBe(hasStore);
});

test('the kept steps warn if a member returns whose log they have not compared', async () => {
  const services = open();
  await showCommands();
  expect(screen.queryByRole('alert')).toBeNull();
  services.see(viewOf({ ...twoDown, n1: running('n1', 99), n3: silent('n3') }));
  expect(screen.getByRole('alert').textContent).toContain('ignore the data of n1,');
});
