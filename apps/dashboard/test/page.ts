import { configure } from '@testing-library/svelte';
import { afterAll, beforeAll, vi } from 'vitest';
import { useBackend } from '../src/api/backend.js';
import { realBackend } from '../src/api/real-backend.js';
import { loadClient } from '../src/api/request.js';

// Timeout of `findBy…`. Long enough for a busy machine.
configure({ asyncUtilTimeout: 50_000 });

// happy-dom has no canvas.
vi.mock('../src/features/metrics/components/draw-chart.js', () => ({
  Chart: class {
    draw = vi.fn();
    destroy = vi.fn();
  },
}));

// happy-dom has no popovers.
HTMLElement.prototype.hidePopover = () => undefined;

useBackend(realBackend);
await loadClient();

// A page of an earlier test may still send requests. No server answers.
globalThis.fetch = () => Promise.reject(new TypeError('no server in tests'));

// A test shows its component without the loader that waits for the words.

// All test files share one window, so reset it before each.
beforeAll(() => {
  const { happyDOM } = window as unknown as { happyDOM: { setURL(url: string): void } };
  happyDOM.setURL('http://localhost:3000/');
  localStorage.clear();
});

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});
