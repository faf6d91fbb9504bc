#!/bin/sh
# private-engine.sh ROOT SHARED: runs the Docker engine of the Debian in ROOT until standard input ends.
# It must start in new network, mount, process and cgroup namespaces. It shares only the folder SHARED with this machine.
set -eu
root=$1 shared=$2
# In the cgroup namespace, this is below the cgroup of the caller.
group=$(basename "$(dirname "$root")")

mount --bind "$root" "$root"
cd "$root"
mkdir -p old ".$shared"
mount --bind "$shared" ".$shared"
mount --rbind /dev dev
mount -t proc proc proc
mount -t sysfs sysfs sys
mount -t tmpfs tmpfs run
if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
  mount -t cgroup2 cgroup2 sys/fs/cgroup
else
  mount -t tmpfs tmpfs sys/fs/cgroup
  for controllers in $(cut -d: -f2 /proc/self/cgroup | grep -v =); do
    mkdir "sys/fs/cgroup/$controllers"
    mount -t cgroup -o "$controllers" cgroup "sys/fs/cgroup/$controllers"
  done
fi
echo '127.0.0.1 localhost' > etc/hosts
echo 'nameserver 127.0.0.1' > etc/resolv.conf

# Docker enters the root of the mount namespace, so chroot is not enough.
pivot_root . old
cd /
PATH=/usr/sbin:/usr/bin
umount --lazy /old
mount --make-rshared /
ip link set lo up

echo "The engine is starting."
dockerd --log-level warn --cgroup-parent "/$group" < /dev/null &
cat > /dev/null
kill $! && wait $! || true
# Unlike the mounts and the network, cgroups outlast their namespace.
find /sys/fs/cgroup -depth -type d -path "*/$group*" -delete
