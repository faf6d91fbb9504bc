import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { textOf } from './shipped.js';

it.each([
  ['startupProbe', 10],
  ['livenessProbe', 10],
  ['readinessProbe', 3],
])('the %s gives a busy node %i s to respond', (probe, seconds) => {
  const documents = parseAllDocuments(textOf('kubernetes.yaml'));
  const nodes = documents.find((document) => document.get('kind') === 'StatefulSet');
  const container = ['spec', 'template', 'spec', 'containers', 0];
  expect(nodes?.getIn([...container, probe, 'timeoutSeconds'])).toBe(seconds);
});
