import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { member, status } from '../../../../test/fixtures.js';
import { now } from '../../../../test/observed.js';
import { renderWith, servicesAt } from '../../../../test/services.js';
import { Story } from '../../../../test/story.js';
import Ring from './Ring.svelte';

test('a node with a long id shows a short name, and has the full id as tooltip and accessible name', () => {
  const ids = ['n1.db.corp.example', 'n2.db.corp.example', 'n3.db.corp.example'];
  const voting = {
    leader: null,
    votedFor: 'n1.db.corp.example',
    members: ids.map((id) => member(id)),
  };
  const { history } = new Story(...ids.map((id) => status(id, voting)));
  renderWith(servicesAt(history, now), Ring, {});
  const nodes = ids.map((id) =>
    screen.getByRole('button', { name: (name) => name.startsWith(`${id}, `) }),
  );
  expect(nodes.map(({ textContent }) => textContent.trim())).toEqual(['n1…', 'n2…', 'n3…']);
  expect(nodes.map(({ title }) => title)).toEqual(ids);
  expect(screen.getAllByText('voted for n1…')).toHaveLength(2);
});
