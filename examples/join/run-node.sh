#!/usr/bin/env bash
# Runs `quorate node` from the checkout or the installed package that contains this script.
set -euo pipefail
root=$(dirname "$0")/../..

if [[ -f $root/tools/prepare.mjs ]]; then
  node "$root/tools/prepare.mjs"
fi
exec node "$root/tools/quorate.mjs" node "$@"
