/** Closes a file after an error, and ignores errors of closing, so that the first error is reported. */
export async function closeFailed(file: { close(): Promise<void> }): Promise<void> {
  await file.close().catch(() => undefined);
}
