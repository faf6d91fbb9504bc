import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { killed, leading, process, status } from '../../../test/fixtures.js';
import { observed, type Seen } from '../../../test/observed.js';
import { servicesSeeing } from '../../../test/services.js';
import { mainActionsOf } from '../../actions/action.js';

describe('a node without a supervisor', () => {
  const reporting = (processControl?: string): Seen => ({
    process: null,
    words: status('n2', { processControl }),
  });
  const n1 = { process: null, words: leading('n1', { processControl: 'offered' }) };
  const seeing = (seen: Record<string, Seen> = {}) =>
    servicesSeeing(observed({ n1, n2: reporting('offered'), ...seen }));

  test('has the buttons Kill and Restart, with their keys, if it offers them', () => {
    expect(mainActionsOf(seeing().actions.of('n2'))).toMatchObject([
      { label: 'Kill', key: 'k', unavailable: null },
      { label: 'Restart', key: 'r', unavailable: null },
      { label: 'Transfer leadership' },
    ]);
  });

  test.each([
    ['QUORATE_CHAOS=on', reporting('chaos-off')],
    ['is embedded', reporting('embedded')],
    ['another version', reporting()],
    ['does not report', { ...reporting('offered'), ageMs: 9_000 }],
  ])('otherwise lists both without a button or key, and says "%s"', (reason, n2) => {
    const { actions } = seeing({ n2 });
    for (const action of [actions.find('kill:n2'), actions.find('restart:n2')]) {
      expect(action?.unavailable).toContain(reason);
      expect(action?.key).toBeNull();
      expect(mainActionsOf(actions.of('n2')).map(({ id }) => id)).not.toContain(action?.id);
    }
  });

  test.each([
    ['restart:n2', 'click', {}],
    ['restart:n1', 'dialog', {}],
    ['kill:n2', 'dialog', {}],
    ['kill:n2', 'typed', { n3: { process: process('n3', killed) } }],
  ])('confirms %s by the grade %s, and says before a kill who can start it', (id, grade, seen) => {
    const { confirm } = seeing(seen).actions.find(id)!;
    expect(confirm?.grade).toBe(grade);
    const advice = /cannot start n2 again.*service manager.*its command/;
    expect(advice.test(confirm!.impact)).toBe(id === 'kill:n2');
  });

  test.each(['kill', 'restart'] as const)('gets a %s with its id, and no retry', async (action) => {
    const fetch = vi.fn((_url: string) => Promise.reject(new TypeError('Failed to fetch')));
    vi.stubGlobal('fetch', fetch);
    onTestFinished(() => void vi.unstubAllGlobals());
    await seeing().nodeCommands.perform('n2', action);
    expect(fetch.mock.calls.map(([url]) => url)).toEqual([
      expect.stringContaining(`/process/${action}?id=n2`),
    ]);
  });
});
