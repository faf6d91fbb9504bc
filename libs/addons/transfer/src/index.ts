// Import, export and backup, for the command line and the dashboard. Not part of `quorate/client`.

export { BadLine } from './bad-line.js';
export { decodeText } from './import-keys.js';
export { type BackupDownload, downloadBackup } from './download-backup.js';
export { exportLines } from './export-keys.js';
export { type CheckedImport, checkImport, maxImportBytes, writeImport } from './import-keys.js';
export { itemsIn } from './items.js';
export { jsonOf, printable } from './text.js';
