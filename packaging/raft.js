// `quorate/raft` also reads a node's variables, by the same rules as the other entries.
export * from '@quorate/raft';
export { fromEnvironment, parseMemberList } from '@quorate/settings';
