import { render } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import Quota from './Quota.svelte';

test('the quota names the members that lower it, and those with too little heap for it', () => {
  const { container } = render(Quota, {
    usedBytes: 10,
    limitBytes: 100,
    cause: { kind: 'heap', members: ['n2', 'n3'] },
    shortMembers: ['n3'],
    onclick: () => undefined,
  });
  expect(container.textContent).toMatch(/is lowered.*n2, n3.*n3 has too little free heap/s);
});
