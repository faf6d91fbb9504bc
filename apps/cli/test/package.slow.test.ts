import { packBuiltPackage } from '../../../tools/test-kit/index.mjs';
import { testInstallation } from './installation.js';

testInstallation(packBuiltPackage);
