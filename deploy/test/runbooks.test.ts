import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { textOf } from './shipped.js';

const { groups } = parse(textOf('prometheus-rules.yaml')) as {
  groups: { rules: { alert: string; annotations: { runbook: string } }[] }[];
};

it.each(groups.flatMap(({ rules }) => rules))('$alert names a section of the manual', (rule) => {
  const [page, anchor] = rule.annotations.runbook.split('#');
  const headings = textOf(`../${page}`).match(/(?<=^#+ ).+/gm) ?? [];
  expect(headings.map((heading) => heading.toLowerCase().replaceAll(' ', '-'))).toContain(anchor);
});
