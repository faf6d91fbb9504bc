/** The page's colours for canvases, which cannot use custom properties. */
const names = [
  'page',
  'surface',
  'inset',
  'line',
  'control-line',
  'ink',
  'ink-soft',
  'ink-faint',
  'leader',
  'candidate',
  'follower',
  'learner',
  'gone',
  'ok',
  'warn',
  'crit',
  'term-0',
  'term-1',
  'term-2',
  'term-3',
  'term-4',
  'term-5',
  'term-6',
  'term-7',
  'term-8',
  'term-9',
  'term-10',
  'term-11',
] as const;
export type Palette = Readonly<Record<(typeof names)[number], string>>;

/** Reads the current colours from an element. */
export function readPalette(element: HTMLElement): Palette {
  const before = element.style.cssText;
  // With forced colours, every name would give the colour of text.
  element.style.setProperty('forced-color-adjust', 'none');
  const read = names.map((name) => {
    element.style.color = `var(--${name})`;
    return [name, getComputedStyle(element).color] as const;
  });
  element.style.cssText = before;
  return Object.fromEntries(read) as Palette;
}

/** Calls back when the theme may have changed. Call the returned function to stop. */
export function onThemeChange(changed: () => void): () => void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const root = new MutationObserver(changed);
  root.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-contrast'] });
  dark.addEventListener('change', changed);
  return () => {
    root.disconnect();
    dark.removeEventListener('change', changed);
  };
}

/** Colours of terms repeat after so many. */
const termColours = 12;

/** The colour of a term on a canvas. */
export function termColour(palette: Palette, term: number): string {
  return palette[`term-${term % termColours}` as keyof Palette];
}

/** The colour of a term in a style. */
export const termStyle = (term: number): string => `var(--term-${term % termColours})`;
