/** The WebDriver commands that the tests need. Playwright itself drives only its own builds of WebKit and Firefox. */
export interface Session {
  navigate(url: string): Promise<unknown>;
  /** Runs the body of a function in the page, and returns its result. */
  execute(script: string): Promise<unknown>;
  performActions(actions: readonly object[]): Promise<unknown>;
}

/** Starts a browser. @param atEnd registers a clean-up. The last one runs first */
export type Launch = (atEnd: (end: () => Promise<unknown>) => void) => Promise<Session>;
