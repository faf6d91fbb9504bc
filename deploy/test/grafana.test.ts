import { describe, expect, it } from 'vitest';
import { grafana } from './shipped.js';

const queries = grafana.panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));

it('each rate has a window that follows the scrape interval', () => {
  expect(queries.filter((query) => /rate\([^[]+\[(?!\$__rate_interval)/.test(query))).toEqual([]);
});

// Grafana takes the scrape interval from the query's minimum interval, and not from the panel's.
it('each rate allows for a scrape interval of one minute', () => {
  const rates = grafana.panels
    .flatMap(({ targets }) => targets)
    .filter(({ expr }) => expr.includes('$__rate_interval'));
  expect(rates.filter(({ interval }) => interval !== '1m')).toEqual([]);
});

// Grafana ignores `noValue` in a panel that shows the name of a series.
it('the Leader panel falls back to a series named "No leader"', () => {
  const { targets } = grafana.panels.find(({ title }) => title === 'Leader')!;
  expect(targets[0]?.expr).toContain('or on () label_replace(vector(0), "instance", "No leader"');
});

it.each(['cluster', 'namespace'])('a variable selects the %s in each query', (label) => {
  expect(grafana.templating.list.map(({ name }) => name)).toContain(label);
  const selectors = queries.flatMap((query) => query.match(/\{.*?\}/g) ?? query);
  expect(selectors.filter((selector) => !selector.includes(`${label}=~"$${label}"`))).toEqual([]);
});

describe.each(grafana.panels.filter(({ type }) => type === 'stat'))('$title', (panel) => {
  it('shows only current values', () => {
    expect(panel.targets.filter(({ instant }) => !instant)).toEqual([]);
  });

  it('shows the name of a series that has a label in its legend', () => {
    const hasLabel = panel.targets.some(({ legendFormat }) => legendFormat.includes('{{'));
    expect(panel.options?.textMode).toContain(hasLabel ? 'name' : 'value');
  });

  it('has no colour, or is red at its lowest values', () => {
    const lowest = panel.fieldConfig.defaults.thresholds?.steps[0]?.color;
    expect(lowest ?? panel.options?.colorMode).toMatch(/^(red|none)$/);
  });
});
