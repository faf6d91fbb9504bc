// Import and export, for the command line and the dashboard. Not part of `quorate/client`.

export { BadLine } from './bad-line.js';
export { decodeText } from './import-keys.js';
export { exportLines } from './export-keys.js';
export { type CheckedImport, checkImport, maxImportBytes, writeImport } from './import-keys.js';
export { itemsIn } from './items.js';
export { jsonOf, printable } from './text.js';
