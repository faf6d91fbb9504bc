import { AxeBuilder } from '@axe-core/playwright';
import type { Dashboard } from './dashboard.js';

/** The addresses of all pages. */
export const pages = ['cluster', 'nodes', 'data', 'metrics'] as const;

/** The rules whose result can differ between the light and the dark theme. */
const colourRules = ['color-contrast', 'link-in-text-block'];

type Scheme = 'light' | 'dark';

/** Checks pages with axe and returns the violated accessibility rules. */
export async function accessibilityViolations(
  dashboard: Dashboard,
  places: readonly string[] = pages,
  schemes: readonly Scheme[] = ['light', 'dark'],
): Promise<unknown[]> {
  const { page } = dashboard;
  const found: unknown[] = [];
  for (const colorScheme of schemes) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    for (const place of places) {
      await dashboard.goTo(place);
      // Legacy mode needs no second tab, which axe otherwise opens to combine the results of frames. Here are none.
      const axe = new AxeBuilder({ page }).setLegacyMode(true);
      if (colorScheme === 'dark') axe.withRules(colourRules);
      const { violations } = await axe.analyze();
      for (const { id, nodes } of violations) {
        found.push([place, colorScheme, id, nodes.map(({ target }) => target)]);
      }
    }
  }
  return found;
}
