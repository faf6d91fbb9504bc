import { packBuiltPackage } from '@quorate/test-kit';
import { testInstallation } from './installation.js';

testInstallation(packBuiltPackage);
