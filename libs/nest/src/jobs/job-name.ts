import { Logger } from '@nestjs/common';
import type { MarkedMethod } from './once-per-cluster.js';

/** Minifiers give out names of this length first. */
const minifiedLength = 2;

/** Has another name after a minifier has processed this library. */
class NameProbe extends Error {}

/**
 * The name of a job in the cluster. The default has the name of its class, which a minifier may choose anew for each
 * release. Replicas of two releases would then both run the job, so that gets a warning.
 */
export function jobName({ constructor }: object, { key, name }: MarkedMethod): string {
  if (name !== undefined) return name;
  const derived = `${constructor.name}.${String(key)}`;
  if (constructor.name.length <= minifiedLength || NameProbe.name !== 'NameProbe') {
    new Logger('Raft').warn(
      `The job ${derived} is named after its class, and a bundler seems to have renamed classes. If the next release has another name for it, runs are doubled while both are up. Name the job: @OncePerCluster('${String(key)}').`,
    );
  }
  return derived;
}
