import { randomId } from '../messages.js';

/**
 * The id of a server ends with this suffix since release 0.5. Earlier servers, whose ids never contain a dot,
 * read their answers from the topic.
 */
const suffix = '.2';

export function newServerId(): string {
  return randomId() + suffix;
}

export function readsAnswersFromTopic(serverId: string): boolean {
  return !serverId.endsWith(suffix);
}
