// Reading either storage throws in browsers that forbid storage.

/** Shared by all tabs of this origin, and kept between visits. */
export function browserStorage(): Storage | null {
  try {
    return window.localStorage;
  } catch {
    return null;
  }
}

/** Kept until the browser tab is closed. */
export function tabStorage(): Storage | null {
  try {
    return window.sessionStorage;
  } catch {
    return null;
  }
}
