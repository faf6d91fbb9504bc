import { commitFaults } from './committing.js';
import { costFaults } from './costs.js';
import { drainingFaults } from './draining.js';
import { bootstrapFaults } from './bootstrap.js';
import { membershipFaults } from './membership.js';
import type { Planted } from './planted.js';
import { laterRoundFault, readFaults } from './reading.js';
import { replicationFaults } from './replication.js';
import { returningFaults } from './returning.js';
import { runnerFaults } from './runner.js';
import { sessionFaults } from './sessions.js';
import { snapshotFaults } from './snapshots.js';
import { storageFaults } from './storage.js';
import { storeFaults } from './store.js';
import { votingFaults } from './voting.js';

/** All planted faults. The simulator must find each of them. */
export const allPlanted: readonly Planted[] = [
  ...votingFaults,
  ...commitFaults,
  ...replicationFaults,
  ...bootstrapFaults,
  ...returningFaults,
  ...membershipFaults,
  ...drainingFaults,
  ...readFaults,
  ...storageFaults,
  ...snapshotFaults,
  ...sessionFaults,
  ...runnerFaults,
  ...storeFaults,
  ...costFaults,
];

/** The planted faults with which the model checker can run. */
export const corePlanted = [...allPlanted, laterRoundFault].filter(({ product }) => product?.core);
