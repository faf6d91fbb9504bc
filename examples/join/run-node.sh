#!/usr/bin/env bash
# Runs `quorate node` from the checkout or the installed package that contains this script.
set -euo pipefail
root=$(dirname "$0")/../..

if [[ -f $root/tools/prepare.mjs ]]; then
  node "$root/tools/prepare.mjs"
  exec node "$root/apps/cli/bin/quorate.js" node "$@"
fi
exec node "$root/built/cli/bin/quorate.js" node "$@"
