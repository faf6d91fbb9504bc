import { fireEvent, screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { blank, killed, member, process, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import RepairDialog from './RepairDialog.svelte';

const members = [member('n1'), member('n2'), member('n3'), member('n4', 'learner')];
const running = (id: string, lastIndex = 10): Seen => ({
  process: null,
  words: status(id, { members, leader: null, lastIndex }),
});
const silent = (id: string): Seen => ({ ...running(id, 99), ageMs: 9_000 });
const elsewhere = members.map(({ id, url }) => ({ id, url: url ?? '' }));
const viewOf = (seen: Record<string, Seen>) => observed(seen, { elsewhere });
const twoDown = { n1: silent('n1'), n2: silent('n2'), n3: running('n3'), n4: running('n4', 11) };

function open(view = viewOf(twoDown)) {
  const services = servicesSeeing(view);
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

test('the commands recover the newest running log, restore the roles, and stay while nodes stop', async () => {
  const services = open();
  await showCommands();
  services.see(viewOf({ ...twoDown, n4: silent('n4') }));
  const url = '--url http://127.0.0.1:8003';
  expect(text()).toContain('Stop n4 and n3.');
  expect(commands()).toEqual([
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
  expect(commands()[0]).toMatch(/^RAFT_NODE_ID=n3 RAFT_VOLUME_DIR=\S*\/volumes\/n3 npx/);
});

test('a local cluster gets no commands, because the page can recover it', () => {
  const down = (id: string) => ({ process: process(id, killed) });
  open(observed({ n1: down('n1'), n2: down('n2') }));
  expect(text()).toMatch(/Start n1 and n2.*offers Recover/);
  expect(screen.queryByRole('button', { name: /^Show the/ })).toBeNull();
});
