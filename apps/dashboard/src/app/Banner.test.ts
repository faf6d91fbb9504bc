import { screen } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { status } from '../../test/fixtures.js';
import { renderWith, servicesSeeing } from '../../test/services.js';
import { now, observed, observedHistory } from '../../test/observed.js';
import Banner from './Banner.svelte';
import { createServices } from './services.js';

test('without a connection, the page shows the age of its data and a button to retry', () => {
  const history = observedHistory();
  history.take({ t: now, kind: 'supervisor', link: 'closed' });
  for (const node of ['n1', 'n2', 'n3']) {
    history.take({ t: now, kind: 'link', node, link: 'closed', problem: 'transport close' });
  }
  renderWith(servicesSeeing(history.viewAt(now + 12_000)), Banner, {});
  expect(screen.getByText(/last known state, from 12 s ago/)).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Retry now' })).toBeTruthy();
});

test('the banner names a node with another protocol version', () => {
  const history = observedHistory();
  history.take({ t: now, kind: 'link', node: 'n2', link: 'open', problem: 'status unreadable' });
  renderWith(servicesSeeing(history.viewAt(now)), Banner, {});
  expect(screen.getByText(/n2 uses a protocol version/)).toBeTruthy();
});

test('the banner names a supervisor with another version, with both versions', () => {
  const services = servicesSeeing(observed());
  const skew = { kind: 'version', supervisor: '9.9.9', page: '0.1.0' } as const;
  Object.defineProperty(services.cluster, 'supervisorSkew', { get: () => skew });
  renderWith(services, Banner, {});
  expect(screen.getByText(/^The dashboard server has version 9.9.9, this page 0.1.0/)).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Reload the page' })).toBeTruthy();
});

test('the banner describes the present connection, also while the page shows the past', () => {
  const history = observedHistory();
  history.take({ t: now, kind: 'supervisor', link: 'closed' });
  const services = createServices(window, null);
  Object.defineProperty(services.cluster, 'view', { value: history.viewAt(now + 12_000) });
  Object.defineProperty(services.cluster, 'present', { value: observed() });
  renderWith(services, Banner, {});
  expect(document.body.textContent.trim()).toBe('');
});

test('a healthy page shows no banner', () => {
  renderWith(servicesSeeing(observed()), Banner, {});
  expect(document.body.textContent.trim()).toBe('');
});

test('the banner names the nodes whose certificates expire, and quotes the first warning', () => {
  const view = observed();
  const nodes = view.nodes.map((node) => ({
    ...node,
    status: node.status && {
      ...node.status,
      certificateWarnings: node.id === 'n1' ? [] : ['it expires in 3 days'],
    },
  }));
  renderWith(servicesSeeing({ ...view, nodes }), Banner, {});
  expect(document.body.textContent).toMatch(
    /certificates of n2 and n3.\s+n2: it expires in 3 days/,
  );
});

test('the banner warns of an almost full disk, and the cluster stays healthy', () => {
  const withFree = (id: string, freeBytes: number) => ({
    words: status(id, { disk: { freeBytes, sizeBytes: 100 } }),
  });
  const view = observed({ n2: withFree('n2', 10), n3: withFree('n3', 5) });
  renderWith(servicesSeeing(view), Banner, {});
  expect(document.body.textContent).toMatch(
    /disk space of n3.\s+The disk of n3 has less than 10 %/,
  );
  expect(view.verdict.health).toBe('healthy');
});
