import { fireEvent, screen, within } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { renderWith, servicesAt } from '../../../test/services.js';
import { killed, leading, process, status } from '../../../test/fixtures.js';
import { now } from '../../../test/observed.js';
import { Story } from '../../../test/story.js';
import type { Services } from '../../app/services.js';
import WhyLink from './WhyLink.svelte';
import WhyPanel from './WhyPanel.svelte';

function show(subject: string, story: Story): Services {
  const services = servicesAt(story.history, now);
  renderWith(services, WhyPanel, { subject });
  return services;
}

const answers = () => [...screen.getByTestId('answers').children] as HTMLElement[];

test('an answer has a sentence, evidence with its time, and suggested actions', () => {
  show('at-risk', new Story().process(4_000, process('n2', killed)));
  const [answer] = answers();
  expect(answer?.textContent).toContain('n2 is down.');
  expect(within(answer!).getByRole('button', { name: 'Start n2' })).toBeTruthy();
  const moment = within(answer!).getByRole('link', { name: /^\d\d:/ });
  const address = new URLSearchParams(moment.getAttribute('href')?.split('?')[1]);
  expect(Number(address.get('t'))).toBe(now - 4_000);
  expect(address.get('why')).toBe('at-risk');
});

test('the main cause comes first', () => {
  const leaderless = { leader: null };
  const story = new Story(status('n1', leaderless), status('n2', leaderless), status('n3'))
    .process(900, process('n2', killed))
    .process(900, process('n3', killed));
  show('no-leader', story);
  expect(answers()[0]?.textContent).toContain('Quorum lost: 1 of 3 voters available, 2 needed.');
});

test('an answer can link to a further question', () => {
  const story = new Story(
    leading('n1', { commitIndex: 500, lastIndex: 500 }),
    status('n2', { commitIndex: 500 }),
    status('n3'),
  );
  show('at-risk', story);
  const next = screen.getByRole('link', { name: 'Why is n3 behind?' });
  expect(next.getAttribute('href')).toContain('why=behind%3An3');
});

test('further evidence is shown after a click', async () => {
  const story = new Story(leading('n2', { term: 4 }), status('n1'), status('n3'));
  for (let at = 0; at < 12; at += 1) {
    story.happens(2_000 - at, 'n3', 'vote-cast', { candidate: 'n2', refusal: 'log-behind' });
  }
  story.happens(1_000, 'n2', 'election-timeout', { lastLeader: 'n1', cause: 'timeout' });
  for (let at = 0; at < 8; at += 1) {
    story.happens(900 - at, 'n2', 'vote-received', { term: 4, preVote: false });
  }
  story
    .process(1_100, process('n1', killed))
    .happens(800, 'n2', 'election-won', { term: 4, tally: 2 });
  show('change', story);
  const more = screen.getByText('1 more');
  await fireEvent.click(more);
  expect(answers()[0]?.querySelectorAll('li')).toHaveLength(9);
});

test('the panel says if there is no explanation, or the question is unknown', () => {
  show('refused:http-500', new Story());
  expect(screen.getByText('No explanation was found in the history of this page.')).toBeTruthy();
  show('what', new Story());
  expect(screen.getByText('There is no explanation for “what”.')).toBeTruthy();
});

test('a link to a question keeps the current page, and its name is the question', () => {
  const services = servicesAt(new Story().history, now);
  services.router.set({ side: 'n1' });
  renderWith(services, WhyLink, { question: { kind: 'behind', node: 'n3' }, short: true });
  const link = screen.getByRole('link', { name: 'Why is n3 behind?' });
  expect(link.textContent).toBe('Why?');
  expect(link.getAttribute('href')).toContain('side=n1');
  services.router.set({ side: null });
});
