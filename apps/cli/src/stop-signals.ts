/** The signals with which a person, a service manager or a closed terminal stops a command. */
export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
