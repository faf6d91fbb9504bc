// The only entrance to the code that earlier releases need: see README.md.
export { FormerState } from './former-state.js';
export { OldCalls } from './old-calls/interpreter.js';
export { oldInitialCommand, sendOldCalls } from './old-calls/sender.js';
export { stateDiffers, switchToChanges, unfinishedSwitch } from './old-calls/switch.js';
