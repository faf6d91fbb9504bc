/** Owner of a fault that a dashboard has injected. */
export const anonymous = 'the dashboard';

/** The name of the user who injected a fault; null if there is none. */
export const ownerName = (owner: string): string | null => (owner === anonymous ? null : owner);
