// `quorate/raft` also has typed state, and reads a node's variables as the other entries do.
export * from '@quorate/raft';
export * from '@quorate/typed';
export { fromEnvironment, parseMemberList } from '@quorate/settings';
