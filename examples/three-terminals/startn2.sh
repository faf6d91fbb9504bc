#!/usr/bin/env bash
# Node n2, in this terminal, until Ctrl-C. Its data is kept; --fresh empties it first.
set -euo pipefail
cd "$(dirname "$0")/../.."

export HTTP_SERVER_PORT=8001
export RAFT_SERVER_PORT=9001
export RAFT_NODE_ID=n2
export RAFT_VOLUME_DIR=.quorate/three-terminals/n2

# Optional, and only for tests: lets the dashboard kill and restart this node.
export QUORATE_CHAOS=on

# The same on all three. When all run, they found the cluster; a node that has data ignores the list.
export RAFT_INITIAL_MEMBERS=n1=127.0.0.1:9000,n2=127.0.0.1:9001,n3=127.0.0.1:9002

node tools/prepare.mjs
if [[ ${1:-} == --fresh ]]; then rm -rf "$RAFT_VOLUME_DIR"; fi
echo "$RAFT_NODE_ID is process $$"
exec node apps/node/dist/main.js
