import { NodeMachine } from '@quorate/embed/internals';
import { isActionFeature } from '@quorate/raft/typed-support';

const builtIn = new NodeMachine().features;

/** Whether an application has declared this feature. */
export function isOwnFeature(name: string): boolean {
  return !builtIn.includes(name) && !isActionFeature(name);
}
