import type { Config } from '../config/config.js';
import { addressOf } from '../config/address.js';

// A member publishes its HTTP address to the cluster as the attribute `http`.

export function attributesOf(config: Config): Record<string, string> {
  return { http: ownUrl(config) };
}

export function ownUrl({ http, https }: Config): string {
  return `${https === null ? 'http' : 'https'}://${addressOf(http.advertise, http.port)}`;
}
