#!/usr/bin/env bash
# Runs node n1 in this terminal until Ctrl-C.
export HTTP_SERVER_PORT=8000
export RAFT_SERVER_PORT=9000
export RAFT_NODE_ID=n1
export RAFT_VOLUME_DIR=.quorate/join/n1

# Optional, and only for tests: lets the dashboard kill and restart this node.
export QUORATE_CHAOS=on

exec bash "$(dirname "$0")/run-node.sh" "$@"
