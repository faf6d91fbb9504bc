import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { member, status } from '../../../../test/fixtures.js';
import { now } from '../../../../test/observed.js';
import { renderWith, servicesAt } from '../../../../test/services.js';
import { Story } from '../../../../test/story.js';
import { logsOf } from '../../../history/logs/node-log.js';
import Logs from './Logs.svelte';

test('a short log says how far it is behind, also while there is no leader', () => {
  const [short, long] = [{ leader: null }, { leader: null, lastIndex: 185 }];
  const { history, view } = new Story(status('n1', short), status('n2', long), status('n3', long));
  renderWith(servicesAt(history, now), Logs, { logs: logsOf(history, view) });
  expect(screen.getByTestId('logs').textContent).toContain('175 behind');
});

test('a name that fits stays whole, and a longer one has its full id as tooltip and accessible name', () => {
  const ids = ['billing-service-1', 'billing-service-2', 'quorate-eu-1'];
  const { history, view } = new Story(
    ...ids.map((id) => status(id, { leader: null, members: ids.map((one) => member(one)) })),
  );
  renderWith(servicesAt(history, now), Logs, { logs: logsOf(history, view) });
  const names = ids.map((name) => screen.getByRole('img', { name }));
  expect(names.map(({ textContent }) => textContent.trim())).toEqual([
    '…-service-1',
    '…-service-2',
    'quorate-eu-1',
  ]);
  expect(names.map(({ title }) => title)).toEqual(ids);
});
