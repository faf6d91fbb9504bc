import { expect, test } from 'vitest';
import { now, observedHistory } from '../../test/observed.js';
import { renderWith, servicesAt } from '../../test/services.js';
import Connection from './Connection.svelte';

test('a page for a cluster that runs elsewhere names no supervisor', () => {
  const history = observedHistory();
  history.take({
    t: now,
    kind: 'processes',
    list: { processes: [], elsewhere: [{ id: 'n1', url: 'http://n1' }] },
  });
  const services = servicesAt(history, now);
  services.playhead.live();
  renderWith(services, Connection, {});
  expect(document.body.textContent).toContain('Live');
  expect(document.body.textContent).not.toMatch(/supervisor/i);
});
