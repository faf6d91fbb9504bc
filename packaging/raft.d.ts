export * from '@quorate/raft';
export * from '@quorate/typed';
export { fromEnvironment, parseMemberList } from '@quorate/settings';
