import { defineConfig } from 'vitest/config';

/**
 * These tests run the shipped files and the commands of docs/operations with the packed package, on hosts that each have a
 * network namespace and a root directory. They need Linux, root, and the Debian packages iproute2, curl, openssl,
 * prometheus, systemd-container, debootstrap and debian-archive-keyring. The first run downloads a small
 * Debian, and keeps it in ~/.cache/quorate.
 */
export default defineConfig({
  test: {
    include: ['test/*.long.test.ts'],
    globalSetup: 'test/hosts/setup.ts',
    testTimeout: 600_000,
    hookTimeout: 600_000,
  },
});
