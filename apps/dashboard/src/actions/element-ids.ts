/** Elements that an action goes to, by their ids. */
export const elementIds = {
  key: 'key-name',
  prefix: 'key-prefix',
  recording: 'recording-file',
} as const;
