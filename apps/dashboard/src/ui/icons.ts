/** Outlines on a 24 × 24 grid, drawn with a line of 1.75. Always use them with a text or a name. */
export const icons = {
  search: 'M10.5 17a6.5 6.5 0 1 0 0-13 6.5 6.5 0 0 0 0 13zM15.5 15.5 21 21',
  settings:
    'M4 7h9M17 7h3M4 17h3M11 17h9M15 9.5a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5zM9 19.5a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5z',
  help: 'M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18zM9.5 9.5a2.5 2.5 0 1 1 3.6 2.2c-.8.4-1.1.9-1.1 1.8M12 16.7v.1',
  lessons:
    'M12 6.5C10 5 7 4.5 3.5 4.5v14c3.5 0 6.5.5 8.5 2 2-1.5 5-2 8.5-2v-14c-3.5 0-6.5.5-8.5 2zM12 6.5v14',
  close: 'M5 5l14 14M19 5 5 19',
  more: 'M4.5 11.5h1v1h-1zM11.5 11.5h1v1h-1zM18.5 11.5h1v1h-1z',
  open: 'm5 9 7 7 7-7',
  retry: 'M20 11a8 8 0 1 0-2.3 6M20 4v7h-7',
  play: 'M6 4.5 19 12 6 19.5z',
  pause: 'M8 5v14M16 5v14',
  step: 'M19 5v14M5 5l9 7-9 7z',
  back: 'M5 5v14M19 5l-9 7 9 7z',
} as const;

export type IconName = keyof typeof icons;
