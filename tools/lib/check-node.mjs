// Every tool imports this file first. It uses only syntax that old versions of Node.js can parse.
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);

// 21, 22.0 and 22.1 lack zlib.crc32.
const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 2) || major > 22;

if (!isSupported) {
  console.error(
    `Quorate needs Node.js 20.19 or newer, but not 21, 22.0 or 22.1; this is ${process.version} (${process.execPath}).`,
  );
  process.exit(1);
}
