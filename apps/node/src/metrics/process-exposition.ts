import { versions } from '../version.js';
import { Exposition } from './exposition.js';
import type { Space } from './volume-space.js';

const startedAt = Date.now() / 1000 - process.uptime();

/** The metrics of this process and its disk. The names with `process_` are those of every client of Prometheus. */
export function processExposition(space: Space | null): string {
  const to = new Exposition();
  to.info('quorate_build_info', 'Versions of this node.', versions);
  const { user, system } = process.cpuUsage();
  to.counter('process_cpu_seconds_total', 'Processor time.', (user + system) / 1e6);
  to.gauge('process_resident_memory_bytes', 'Memory in use.', process.memoryUsage.rss());
  to.gauge('process_start_time_seconds', 'Time of the start, in seconds since 1970.', startedAt);
  if (space !== null) {
    to.gauge('quorate_volume_free_bytes', 'Free space on the disk of the volume.', space.free);
    to.gauge('quorate_volume_size_bytes', 'Size of the disk of the volume.', space.size);
  }
  return to.toString();
}
