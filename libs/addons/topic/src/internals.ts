// What the adapter for socket.io, the dashboard and an embedded node need besides the public API.
export { maxListedBytes } from './batches.js';
export { writtenIn } from './events.js';
export { isTopicKey, keysOf } from './keys.js';
export { type Position, positionOf } from './position.js';
export { maxMessageBytes } from './parts.js';
export { type AdapterTopic, adapterTopic } from './topic.js';
