const obstacles = {
  embedded:
    'is embedded in an application, and never ends or restarts it. Use the terminal or the service manager of that application.',
  supervised: "runs under a supervisor. Kill or restart it in that supervisor's dashboard.",
  'volume-lost':
    'has lost its volume, so its memory may hold the only copy of the data. Within seconds of the loss, its log says how to save the data.',
  'chaos-off':
    'has fault injection disabled. To kill or restart it, start it with QUORATE_CHAOS=on.',
};

/** The values of `NodeStatus.processControl` in this version. */
export type ProcessControl = 'offered' | keyof typeof obstacles;

/** Why a node does not kill or restart itself; null if it does. `control` may come from a newer node, and is missing in old recordings. */
export function processControlObstacle(id: string, control: string | undefined): string | null {
  if (control === 'offered') return null;
  const known = Object.entries(obstacles).find(([name]) => name === control)?.[1];
  return `${id} ${known ?? 'runs another version, and offers no kill or restart. Use its service manager.'}`;
}
