import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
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
