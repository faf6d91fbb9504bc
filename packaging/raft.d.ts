export * from '@quorate/raft';
export { fromEnvironment, parseMemberList } from '@quorate/settings';
