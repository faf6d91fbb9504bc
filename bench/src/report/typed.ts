import type { Figures } from '../figures.js';
import type { TypedRates, TypedRound } from '../measures/typed.js';
import { median, ratio } from '../stats.js';
import type { Target } from './target.js';

export function typedTargets({ typed: all = [] }: Figures): Target[] {
  return all.flatMap((load) => {
    const isShared = load.replicas > 1;
    return [
      ...share(load, load.beside, isShared ? 60 : 90, 'the other version'),
      ...(isShared ? [fairness(load)] : share(load, load.propose, 50, 'propose')),
    ];
  });
}

function share(load: TypedRates, other: TypedRound[], percent: number, name: string): Target[] {
  if (other.length === 0) return [];
  const rates = load.typed.map(({ rate }) => rate);
  const measured =
    100 *
    ratio(
      rates,
      other.map(({ rate }) => rate),
    );
  return [
    {
      what: nameOf(load),
      target: `${percent} % of ${name}`,
      measured: `${Math.round(measured)} %, ${Math.round(median(rates))} actions/s`,
      passed: measured >= percent,
    },
  ];
}

function fairness(load: TypedRates): Target {
  const times = median(load.typed.map(({ p99s }) => Math.max(...p99s) / Math.min(...p99s)));
  const highest = median(load.typed.map(({ p99s }) => Math.max(...p99s)));
  return {
    what: nameOf(load),
    target: 'no p99 above 3 times another',
    measured: `${times.toFixed(2)} times, at most ${highest.toFixed(1)} ms`,
    passed: times <= 3,
  };
}

function nameOf({ items, outstanding, replicas }: TypedRates): string {
  const where = replicas === 1 ? 'the leader' : `${replicas} replicas`;
  return `typed actions, ${items} items, ${outstanding} outstanding at ${where}`;
}
