import { expect, onTestFinished, test, vi } from 'vitest';
import { moveCommand, restoreCommand } from './repair-commands.js';

function pretend(system: NodeJS.Platform): void {
  const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue(system);
  onTestFinished(() => platform.mockRestore());
}

test('on Windows, the repair commands are for PowerShell', () => {
  pretend('win32');
  expect(moveCommand(['a', "b's"], 'd')).toBe(
    "New-Item -Type Directory 'd' -ErrorAction Stop; Move-Item -LiteralPath 'a','b''s' 'd'",
  );
  expect(restoreCommand('n1', 'C:\\a b', 'f')).toBe(
    "$env:RAFT_NODE_ID='n1'; $env:RAFT_VOLUME_DIR='C:\\a b'; quorate restore 'f'",
  );
});

test('elsewhere, they are for a POSIX shell', () => {
  pretend('linux');
  expect(moveCommand(['a', "b's"], 'd')).toBe(String.raw`mkdir d && mv a 'b'\''s' d`);
  expect(restoreCommand('n1', '/a b', 'f')).toBe(
    "RAFT_NODE_ID=n1 RAFT_VOLUME_DIR='/a b' quorate restore f",
  );
});
