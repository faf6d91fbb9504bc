import type { FaultEffect, FaultEvent } from '@quorate/raft';
import { seconds } from './seconds.js';

/** Describes the start or the end of an injected fault between this node and a peer. */
export function describeFault(event: FaultEvent): string {
  const fault = `fault ${event.id} of ${event.owner}`;
  const messages = `messages ${directions[event.direction]} ${event.peer}`;
  if (event.type === 'fault-injected') {
    return `${fault} started: for ${seconds(event.ttlMs)}, ${messages} are ${effectOf(event.effect)}`;
  }
  const ended = event.why === 'healed' ? 'healed' : 'expired';
  const effect = event.effect.type === 'delay' ? 'delayed' : 'dropped';
  return `${fault} ${ended}: ${messages} are no longer ${effect}`;
}

const directions = { out: 'to', in: 'from', both: 'to and from' } as const;

function effectOf(effect: FaultEffect): string {
  switch (effect.type) {
    case 'cut':
      return 'dropped';
    case 'delay':
      return `delayed by ${effect.ms} ms`;
    case 'loss':
      return `dropped with a probability of ${Math.round(effect.chance * 100)} %`;
    case 'flap':
      return `dropped for ${effect.cutMs} ms and delivered for ${effect.wholeMs} ms alternately`;
  }
}
