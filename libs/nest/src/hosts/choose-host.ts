import type { MachineOptions, Options, StateClass, StoreOptions, UrlOptions } from '../options.js';
import { EmbeddedHost } from './embedded-host.js';
import type { Host } from './host.js';
import { MachineHost } from './machine-host.js';
import { RemoteHost } from './remote-host.js';

/** Without `store: true`, these would be ignored, and the application would start on a volume of another kind. */
const ofStore = ['server', 'variables', 'formerState', 'inMemory'];

/**
 * @param named the states of all `RaftModule.forFeature`
 * @param onlyState the instance of the option `state`
 */
export async function chooseHost(
  options: Options,
  named: readonly StateClass[],
  onlyState?: InstanceType<StateClass>,
): Promise<Host> {
  const given: Partial<Record<string, unknown>> = { ...options };
  const { store = false, url } = given;
  if (store === false && !('url' in options)) {
    const misplaced = ofStore.find((name) => given[name] !== undefined);
    if (misplaced !== undefined) throw new TypeError(`The option ${misplaced} needs store: true.`);
    return new MachineHost(options as MachineOptions, onlyState);
  }
  if (onlyState !== undefined) {
    throw new TypeError(
      'Beside store or url, RaftModule takes no state. Name it in RaftModule.forFeature. If its volume has data, also set formerState.',
    );
  }
  if (store === false) return new RemoteHost(options as UrlOptions);
  if (store !== true || url !== undefined) {
    throw new TypeError('RaftModule takes either store: true, or the url of a cluster.');
  }
  const host = new EmbeddedHost(options as StoreOptions, named);
  await host.open();
  return host;
}
