#!/bin/sh
# stand-ins.sh BUSYBOX BUILD_IMAGE RUNTIME_IMAGE: imports stand-ins for the two base images, made of a static BusyBox, and
# this machine's Node.js, npm and libraries. It replaces these tags, so it is only for a private engine.
set -eu
busybox=$1
root=$(mktemp -d -p "$PWD")
trap 'rm -rf "$root"' EXIT
cd "$root"
chmod 755 .
mkdir -p bin etc home/node root/.npm usr/bin usr/lib usr/local/bin usr/local/lib/node_modules
mkdir -m 1777 tmp
printf 'root:x:0:0::/root:/bin/sh\nnode:x:1000:1000::/home/node:/bin/sh\n' > etc/passwd
cp "$busybox" bin/busybox
chroot . /bin/busybox --install -s /bin
ln -s /bin/env usr/bin/env

node=$(node -p process.execPath)
cp "$node" usr/local/bin/node
cp -L $(ldd "$node" | awk '$3 ~ /^\// { print $3 }') usr/lib
cp -L --parents $(ldd "$node" | awk '$1 ~ /^\// { print $1 }') .
# The native modules of the build tools also need these parts of glibc.
glibc=$(dirname "$(ldd "$node" | awk '$1 == "libc.so.6" { print $3 }')")
for name in dl pthread resolv rt util; do cp -L "$glibc/lib$name".so.? usr/lib; done

import() {
  tar -c . | docker import --change 'ENV PATH=/usr/local/bin:/usr/bin:/bin' "$@"
}
import - "$3"

# The private engine reaches no registry, so the build installs the packages that `npm ci` has cached on this machine.
cp -R "$(dirname "$(readlink -f "$(command -v npm)")")/.." usr/local/lib/node_modules/npm
ln -s ../lib/node_modules/npm/bin/npm-cli.js usr/local/bin/npm
ln -s ../lib/node_modules/npm/bin/npx-cli.js usr/local/bin/npx
cp -R "$(npm config get cache)/_cacache" root/.npm
import --change "ENV npm_config_offline=true npm_config_registry=$(npm config get registry)" - "$2"
