#!/usr/bin/env bash
# Runs node n2 in this terminal until Ctrl-C.
export HTTP_SERVER_PORT=8001
export RAFT_SERVER_PORT=9001
export RAFT_NODE_ID=n2
export RAFT_VOLUME_DIR=.quorate/join/n2

# Optional, and only for tests: lets the dashboard kill and restart this node.
export QUORATE_CHAOS=on

exec bash "$(dirname "$0")/run-node.sh" "$@"
