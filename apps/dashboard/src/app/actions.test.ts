import { expect, test } from 'vitest';
import { servicesSeeing } from '../../test/services.js';
import { fault, leading, member } from '../../test/fixtures.js';
import { now, observed } from '../../test/observed.js';
import { servicesWithRecording } from '../../test/recording-services.js';
import { changesCluster } from '../actions/action.js';

test('every action has a unique id', () => {
  const ids = servicesSeeing(observed()).actions.all.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
});

test('while the page shows the past, only actions on the page itself are available', () => {
  const services = servicesSeeing(observed());
  services.playhead.seek(now - 5_000);
  for (const action of services.actions.all.filter(({ inPast }) => !inPast)) {
    expect([action.id, action.unavailable]).toEqual([
      action.id,
      changesCluster(action) ? 'The page shows the past. Go back to live to do this.' : null,
    ]);
  }
  services.playhead.live();
  expect(services.actions.find('kill:n1')?.unavailable).toBeNull();
});

test('a fault that is in force now can be healed from the past, and not from a recording', async () => {
  const words = leading('n1', { faults: [fault()] });
  const services = servicesSeeing(observed({ n1: { words } }));
  services.playhead.seek(now - 5_000);
  for (const id of ['heal-all', 'heal:n1/f1']) {
    expect([id, services.actions.find(id)?.unavailable]).toEqual([id, null]);
  }
  const recorded = await servicesWithRecording();
  expect(recorded.actions.find('heal-all')).toBeNull();
  expect(recorded.actions.whyNot('operator', { inPast: true })).toContain(
    'The page shows a recording',
  );
});

test('the only voter can be neither demoted nor removed', () => {
  const words = leading('n1', { members: [member('n1')], peers: [] });
  const { actions } = servicesSeeing(observed({ n1: { words } }));
  for (const id of ['demote:n1', 'remove:n1']) {
    expect(actions.find(id)?.unavailable).toBe('A cluster needs one voter.');
  }
});
