import type { CoreEvent, RunnerEvent } from '@quorate/raft';
import type { NodeParts } from '@quorate/raft/internals';
import type { Journal } from '../journal.js';
import { rules } from '../oracles/rules.js';
import type { Subject } from '../oracles/subject.js';
import { watchSteps } from '../oracles/watch-steps.js';
import { describeStep } from '../story-lines.js';
import type { Lifetime } from './lifetime.js';
import type { World } from './world.js';

type Parts = NodeParts<unknown>;
type NodeEvent = CoreEvent | RunnerEvent;

/** Events that are part of the story, because no step of the core shows them. */
const storyEvents = /^(founding|address|autopilot)|^(taking|not-taken)-back$|^stopping$/;

/** Shows the oracles each step, message and event of a node that is about to start. */
export function watchNode(parts: Parts, subject: Subject, lifetime: Lifetime, world: World): void {
  const { core, driver, ring } = parts;
  const { transport } = parts.options;
  const { journal, oracles } = world;
  oracles.started(subject);
  watchSteps(subject, (step) => {
    journal.counts.steps++;
    journal.log(subject.id, describeStep(core, step.input, step.effects));
    const restores = step.effects.snapshots.some(({ type }) => type === 'restore');
    if (restores) journal.counts.snapshotsRestored++;
    if (step.input.type === 'entries-read') journal.counts.logReads++;
    oracles.stepped(step);
  });

  // Promises that were settled just before a crash still call their handlers.
  const step = driver.step.bind(driver);
  driver.step = (input) => {
    if (lifetime.isAlive) step(input);
  };

  const send = transport.send.bind(transport);
  transport.send = (to, message, traceId) => {
    oracles.sent(subject, to, message);
    send(to, message, traceId);
  };

  const push = ring.push.bind(ring);
  ring.push = (event) => {
    push(event);
    checkEvent(event, subject, journal);
  };

  watchCalls(driver, world);
}

function checkEvent(event: NodeEvent, { id, volume }: Subject, journal: Journal): void {
  if (storyEvents.test(event.type)) journal.log(id, () => JSON.stringify(event));
  if (event.type === 'snapshot-taken') journal.counts.snapshotsTaken++;
  else if (event.type === 'failed') journal.violate(rules.nodesKeepRunning, event.error);
  else if (event.type === 'bad-message') {
    journal.violate(rules.goodMessages, `${id} received one from ${event.peer}: ${event.reason}`);
  } else if (event.type === 'rolled-back' && volume.rolledBackFrom === null) {
    const detail = `${event.peer} has seen ${id} with term ${event.term} and entry ${event.index}`;
    journal.violate(rules.trueRollbacks, detail);
  }
}

/** Checks that no call ends twice, which its promise would hide. Reports the calls that fail at their time limit. */
function watchCalls({ id, calls, clock }: Parts['driver'], { journal, oracles }: World): void {
  const submit = calls.submit.bind(calls);
  calls.submit = (call) => {
    const settle: { resolve(value: unknown): void; reject(error: unknown): void } = call.settle;
    let hasEnded = false;
    const once = (how: keyof typeof settle) => (value: unknown) => {
      if (hasEnded) journal.violate(rules.everyCallEnds, `a ${call.kind} at ${id} has ended twice`);
      hasEnded = true;
      const isTimeout = how === 'reject' && clock.now() >= call.deadline;
      if (isTimeout) oracles.delays.timedOut(id, call, value);
      settle[how](value);
    };
    submit(Object.assign(call, { settle: { resolve: once('resolve'), reject: once('reject') } }));
  };
}
