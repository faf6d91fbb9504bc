import { fit } from './fit.js';
import { label } from './label.js';
import type { Layout, Size } from './layout.js';
import { place } from './place.js';

/** Role, term and commit index. */
const fullCaption: Size = { width: 80, height: 46 };

/** Spreads the nodes over a panel. The `separated` ones are to the right of a line, the others to its left. */
export function ringLayout(
  ids: readonly string[],
  separated: readonly string[],
  panel: Size,
  captionSize = fullCaption,
): Layout {
  return label(fit(place(ids, separated, panel), panel, captionSize));
}
