import { loginStorageKey } from '@quorate/contract';
import { browserStorage } from './storage.js';

/** Dashboards in several folders of one server each have their own login. */
export function loginKey(): string {
  return loginStorageKey + new URL('./', location.href).pathname;
}

/** What the login link has stored for all tabs; null without a login. Only for the supervisor. */
export function loginSecret(): string | null {
  return browserStorage()?.getItem(loginKey()) ?? null;
}

/** Ends the login in all tabs. The link itself stays valid until its server stops. */
export function forgetLogin(): void {
  browserStorage()?.removeItem(loginKey());
}

export function leadsToSupervisor(url: string): boolean {
  return ['api/', 'nodes/', 'socket.io/'].some((folder) =>
    url.startsWith(new URL(folder, location.href).href),
  );
}
