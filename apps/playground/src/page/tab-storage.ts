// Texts that outlive a reload of this tab. Where storage is forbidden or full, they last until the page is left.

const unsaved = new Map<string, string>();
const keyOf = (name: string) => `quorate.playground.${name}`;

export function loadFromTab(name: string): string | null {
  try {
    return unsaved.get(name) ?? sessionStorage.getItem(keyOf(name));
  } catch {
    return null;
  }
}

export function saveInTab(name: string, text: string): void {
  try {
    // If the new text does not fit, a reload must not find the old one.
    sessionStorage.removeItem(keyOf(name));
    sessionStorage.setItem(keyOf(name), text);
    unsaved.delete(name);
  } catch {
    unsaved.set(name, text);
  }
}
