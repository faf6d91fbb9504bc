// The lessons whose questions were all answered right in this browser. A browser that forbids storage marks none.

const keyOf = (id: string) => `quorate.lesson.${id}`;

export function markFinished(id: string): void {
  try {
    localStorage.setItem(keyOf(id), 'finished');
  } catch {
    // The lesson works without its mark.
  }
}

export function isFinished(id: string): boolean {
  try {
    return localStorage.getItem(keyOf(id)) !== null;
  } catch {
    return false;
  }
}
