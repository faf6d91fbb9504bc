import { build } from './build.mjs';
import { exclusively } from './exclusively.mjs';
import { install } from './install.mjs';

/** Installs missing dependencies, and builds the changed projects. */
export function prepare() {
  return exclusively(async () => {
    await install();
    await build();
  });
}
