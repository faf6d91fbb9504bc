import { randomId } from '../messages.js';

/** Servers before release 0.5 read their answers from the topic. Their ids never contain a dot, so they lack this ending. */
const ending = '.2';

export function newServerId(): string {
  return randomId() + ending;
}

export function readsAnswersFromTopic(serverId: string): boolean {
  return !serverId.endsWith(ending);
}
