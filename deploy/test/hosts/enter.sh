# Runs a command in the root directory of a test host: enter.sh ROOT NODE_PREFIX USER COMMAND...
# Start it with `ip netns exec`, so that the mounts end with the command.
set -eu
cd "$1"
mount --bind -o ro /usr usr
mount --bind local usr/local
mount --bind -o ro "$2" opt/node
mount --bind /dev/null dev/null
mount -t proc proc proc
user=$3
shift 3
exec chroot --userspec="$user" . env --chdir=/home "$@"
