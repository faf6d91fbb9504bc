export type { TopicEvent } from './events.js';
export { type SubscribeOptions, type Topic, topic, type TopicOptions } from './topic.js';
