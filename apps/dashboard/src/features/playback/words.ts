import { clock, duration } from '../../text/notation.js';

/** The time bar, and recordings. */
export const timeWords = {
  actions: {
    play: 'Play',
    pause: 'Pause playback',
    back: 'Previous event',
    step: 'Next event',
    slower: 'Slower',
    faster: 'Faster',
    live: 'Back to live',
    close: 'Back to the live cluster',
    open: 'Open a recording',
  },
  bar: 'Time',
  live: 'LIVE',
  end: 'END',
  speed: 'Speed',
  speedOf: (speed: number) => (speed < 1 ? `1/${Math.round(1 / speed)}×` : `${speed}×`),
  at: 'Time of day',
  wrongTime: 'Enter a time like 14:03:09.120, within the recorded period.',
  zoomIn: 'Show less time',
  zoomOut: 'Show more time',
  follow: 'Show the last',
  last: (ms: number) => (ms % 60_000 === 0 ? `${ms / 60_000} min` : duration(ms)),
  part: 'selection',
  tape: 'Time shown',
  tapeHint:
    'Arrow keys go to the previous or next event, with Shift by one second. Page Up and Page Down move by a tenth of the range, Home and End to its ends.',
  moment: (t: number, term: number | null, leader: string | null) =>
    term === null
      ? `${clock(t)}, no data`
      : `${clock(t)}, term ${term}, ${leader ? `${leader} leads` : 'no leader'}`,
  marks: {
    won: (node: string, term: number) => `${node} elected, term ${term}`,
    election: (node: string, term: number) => `${node} not elected, term ${term}`,
    started: (node: string) => `${node} started`,
    stopped: (node: string) => `${node} stopped`,
    killed: (node: string) => `${node} killed`,
    crashed: (node: string) => `${node} crashed`,
    paused: (node: string) => `${node} paused`,
    resumed: (node: string) => `${node} resumed`,
    membership: () => 'membership changed',
    gap: (node: string) => `events of ${node} are missing`,
  },
  /** @param owner null if it has no name */
  fault: (from: string, to: string, owner: string | null) =>
    `fault ${from}–${to}${owner === null ? '' : ` by ${owner}`}`,
  noData: 'no data',
  recording: {
    banner: (of: string, at: string) => `This is a recording of ${of}, made ${at}.`,
    cluster: (id: string | null) => (id === null ? 'no cluster' : `cluster ${id.slice(0, 8)}`),
    redacted: 'The output of the processes was left out.',
    skipped: (records: number) =>
      `${records} ${records === 1 ? 'record is' : 'records are'} of a kind that this version does not know, and left out.`,
    drop: 'Drop the recording to open it',
    opening: 'Opening the recording…',
    writing: 'Writing the recording…',
    offer: 'No cluster answers. You can still open a recording.',
    export: 'Save a recording',
    whole: 'The whole history',
    visible: 'The range of the time bar',
    redact: 'Leave out the output of the processes',
    contains:
      'A recording holds states, events, messages and metrics. It never holds keys or values.',
    save: 'Save',
    dismiss: 'Dismiss',
    trouble: {
      foreign: () => 'This file is not a recording.',
      newer: (version: number) =>
        `A later version of Quorate wrote this recording (format ${version}): open it there.`,
      damaged: (line: number, byte: number) =>
        `The recording is damaged in line ${line}, at byte ${byte} of its text. Nothing of it was opened.`,
      'too-large': (mebibytes: number) =>
        `The recording holds more than ${mebibytes} MiB, which is more than this page opens.`,
      failed: (message: string) => `The browser could not do that: ${message}`,
    },
  },
};
