// What the adapter for socket.io, the dashboard and an embedded node need besides the public API.
export { isTopicKey } from './keys.js';
export { type Position, positionOf } from './position.js';
export { maxMessageBytes } from './publisher.js';
export { abortableTopic } from './topic.js';
