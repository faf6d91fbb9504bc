import { pathToFileURL } from 'node:url';
import { testInstallation } from './installation.js';

// npm clones the repository, installs its dependencies there and builds the package: this takes about a minute.
testInstallation((clone) => `git+${pathToFileURL(clone).href}`);
