export { ConfigError } from './config/config.js';
