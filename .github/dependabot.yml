version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    # The published peer ranges must not change.
    versioning-strategy: increase-if-necessary
    # Before you merge a group, check docs/private-apis.md. Each major update gets its own pull request.
    groups:
      nest:
        patterns: ['@nestjs/*']
      socket-io:
        patterns: ['socket.io*', 'engine.io*', ws]
      others:
        update-types: [minor, patch]
    ignore:
      # It must be the version that @nestjs/platform-fastify pins, or the server is bundled with two copies.
      - dependency-name: fastify
      # These majors match our oldest Node.js, the compiler API that our tools use, the range of rollup-plugin-dts, and the tested versions of Keyv.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']
      - dependency-name: typescript
        update-types: ['version-update:semver-major']
      - dependency-name: rollup
        update-types: ['version-update:semver-major']
      - dependency-name: keyv
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
