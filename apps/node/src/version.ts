import type { NodeVersion } from '@quorate/contract';
// The build copies the version into the program.
import manifest from '../../../package.json' with { type: 'json' };

/** The versions of Quorate and Node.js. */
export const versions: NodeVersion = { version: manifest.version, nodejs: process.versions.node };
