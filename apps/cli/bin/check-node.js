// The command and every tool import this file first.
// It uses only syntax that old versions of Node.js can parse.
if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(
    `Quorate needs Node.js 26 or newer. This is ${process.version} (${process.execPath}).`,
  );
  process.exit(1);
}
