import { pathToFileURL } from 'node:url';
import { cloneInto, testInstallation } from './installation.js';

// npm clones the repository, installs its dependencies there and builds the package: this takes about a minute.
testInstallation((dir) => `git+${pathToFileURL(cloneInto(dir)).href}`);
