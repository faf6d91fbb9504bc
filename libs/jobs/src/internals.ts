// What the module for Nest needs besides the public API.
export { failureHeading, workSettings } from './queue/options.js';
