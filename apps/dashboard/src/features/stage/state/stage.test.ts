import { expect, test } from 'vitest';
import { servicesAt } from '../../../../test/services.js';
import { leading, status } from '../../../../test/fixtures.js';
import { Recorded } from '../../../../test/recorded.js';
import { Stage } from './stage.svelte.js';

const mark = (last: number) =>
  ({ kind: 'mark', last, durable: last, commit: 10, applied: 10 }) as const;

function stageAt(told: Recorded, ms: number) {
  const services = servicesAt(told.history, told.t(ms));
  return { services, stage: new Stage(services.cluster, services.playhead) };
}

test('live it is behind the present, and to pause keeps what is seen', () => {
  const { services, stage } = stageAt(new Recorded(), 5_000);
  services.playhead.live();
  const stop = stage.start();
  const seen = stage.time;
  expect(services.playhead.time - seen).toBe(stage.lagMs);
  services.playhead.pause();
  expect(stage.time).toBe(seen);
  stop();
  services.playhead.live();
  services.playhead.pause();
  expect(services.playhead.time).toBe(seen + stage.lagMs);
});

test('while time runs a change of office is shown at once, numbers four times a second', () => {
  const told = new Recorded().frame('n1', 900, leading());
  told.frame('n2', 100, status('n2', { commitIndex: 11 }));
  told.frame('n2', 200, status('n2', { commitIndex: 11, role: 'candidate', term: 4 }));
  const { services, stage } = stageAt(told, 50);
  const n2 = () => stage.scene.view.nodes.find(({ id }) => id === 'n2')?.status;
  const lookAt = (ms: number) => {
    services.playhead.seek(told.t(ms));
    stage.look();
  };
  services.playhead.play();
  lookAt(50);
  lookAt(150);
  expect(n2()?.commitIndex).toBe(10);
  lookAt(200);
  expect(n2()?.role).toBe('candidate');
  lookAt(449);
  expect(stage.scene.view.at).toBe(told.t(200));
  lookAt(450);
  expect(stage.scene.view.at).toBe(told.t(450));
});

test('who steps sees each step', () => {
  const told = new Recorded().trace('n2', 1, mark(11));
  told.trace('n2', 1.2, mark(12));
  const { services, stage } = stageAt(told, 1.2);
  const seen = [1, 1.2].map((ms) => {
    services.playhead.seek(told.t(ms));
    stage.look();
    return stage.scene.logs.find(({ id }) => id === 'n2')?.last;
  });
  expect(seen).toEqual([11, 12]);
});
