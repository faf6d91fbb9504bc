import { fireEvent, screen } from '@testing-library/svelte';
import { expect, test, vi } from 'vitest';
import { blank, killed, leading, process, status } from '../../../../test/fixtures.js';
import { renderWith, servicesSeeing } from '../../../../test/services.js';
import { Story } from '../../../../test/story.js';
import Verdict from './Verdict.svelte';

test.each([
  ['a healthy cluster', new Story(), []],
  ['a voter that is down', new Story().process(50, process('n2', killed)), ['Start n2']],
  ['a paused voter', new Story().process(50, process('n3', { state: 'paused' })), ['Resume n3']],
  ['an emptied voter', new Story(leading(), status('n2'), blank('n3')), ['Join n3']],
])('the verdict on %s offers only the actions that help', (_, story, expected) => {
  renderWith(servicesSeeing(story.view), Verdict, {});
  expect(screen.queryAllByRole('button').map((button) => button.textContent)).toEqual(expected);
});

test('the advice about a full store and the state of Raft have a paragraph each', () => {
  const quota = { usedBytes: 1_000, limitBytes: 1_000 };
  const { view } = new Story(leading('n1', { quota }), status('n2'), status('n3'));
  renderWith(servicesSeeing(view), Verdict, {});
  expect(screen.getAllByRole('paragraph').map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/^Writes that add data are rejected.*QUORATE_QUOTA\.$/),
    'n1 leads term 3. 3 of 3 voters are in contact; a write needs 2.',
  ]);
});

test('the focus stays in the verdict after Start, whose button disappears', async () => {
  const services = servicesSeeing(new Story().process(50, process('n2', killed)).view);
  vi.spyOn(services.nodeCommands, 'perform').mockResolvedValue();
  renderWith(services, Verdict, {});
  await fireEvent.click(screen.getByRole('button', { name: 'Start n2' }));
  expect(document.activeElement).toBe(screen.getByTestId('verdict'));
});
