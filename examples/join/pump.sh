#!/usr/bin/env bash
# Sets the keys 1 to 1000 through /set. If a node fails, the write is retried on the next node.
exec bash "$(dirname "$0")/../three-terminals/pump.sh" "$@"
