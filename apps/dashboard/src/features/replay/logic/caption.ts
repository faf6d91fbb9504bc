/** A step of an election, which lasts until the next one begins. It states only what the nodes or the supervisor have reported. */
export interface Caption {
  readonly from: number;
  readonly title: string;
  readonly text: string;
  /** The step can contain any number of failed campaigns, so their messages do not slow it down. */
  readonly isWait?: boolean;
}
