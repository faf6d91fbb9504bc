// Import and export, for the command line and the dashboard. Not part of `quorate/client`.

export { BadLine } from './bad-line.js';
export { exportLine, exportLines } from './export-keys.js';
export { groupsOf } from './groups.js';
export { type CheckedImport, checkImport, maxImportBytes, writeImport } from './import-keys.js';
export { itemsIn } from './items.js';
export { type KeyPreview, previewImport } from './preview-import.js';
export { jsonOf, printable, quotedStart } from './text.js';
