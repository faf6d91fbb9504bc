import { expect, test } from 'vitest';
import { servicesSeeing } from '../../test/services.js';
import { blank, killed, leading, member, process, three } from '../../test/fixtures.js';
import { observed } from '../../test/observed.js';

test('the name of every action has the word on its button in it, for those who speak to the page', () => {
  const members = [...three, member('n4', 'learner')];
  const view = observed({
    n1: { words: leading('n1', { members }) },
    n3: { process: process('n3', { state: 'paused' }) },
    n4: {},
    n5: { words: blank('n5') },
    n6: { words: blank('n6'), process: process('n6', killed) },
  });
  const services = servicesSeeing(view);
  for (const { label, name } of services.actions.all) {
    expect(name.toLowerCase()).toContain(label.toLowerCase());
  }
});
