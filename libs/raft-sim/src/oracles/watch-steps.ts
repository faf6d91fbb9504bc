import type { Step, Subject } from './subject.js';

/** Makes the core of a process report each step, before its effects are carried out. */
export function watchSteps(subject: Subject, stepped: (step: Step) => void): void {
  const { core } = subject;
  const step = core.step.bind(core);
  core.step = (now, input, wall) => {
    const { role, term, commitIndex, lastIndex } = core;
    const effects = step(now, input, wall);
    stepped({ subject, before: { role, term, commitIndex, lastIndex }, input, effects });
    return effects;
  };
}
