import { expect } from '@playwright/test';
import { until } from '@quorate/test-kit';
import type { Session } from './session.js';

/** Operates a page by the names of its controls. */
export class Tab {
  constructor(private readonly session: Session) {}

  async open(url: string): Promise<void> {
    await this.session.navigate(url);
    await this.session.execute(`
      const note = (error) => (document.body.dataset.error ??= String(error));
      window.addEventListener('error', ({ message }) => note(message));
      window.addEventListener('unhandledrejection', ({ reason }) => note(reason));`);
  }

  /** Also fails if the page has thrown an error since it was loaded. */
  async expectText(text: RegExp): Promise<void> {
    await expect.poll(() => this.session.execute('return document.body.innerText')).toMatch(text);
    expect(await this.session.execute('return document.body.dataset.error')).toBeNull();
  }

  /** Clicks the first enabled control with this name. The page does it in one step, because live updates move controls. */
  async click(name: RegExp, selector = 'button, input, textarea, [role=button]'): Promise<void> {
    const script = `
      const control = [...document.querySelectorAll(${JSON.stringify(selector)})].find(
        (one) => one.checkVisibility() && !one.matches(':disabled, [aria-disabled=true]') &&
          ${String(name)}.test(one.ariaLabel ?? one.textContent.trim()));
      control?.focus();
      control?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
      return control !== undefined;`;
    await until(
      `${selector} named ${String(name)}`,
      async () => (await this.session.execute(script)) === true,
    );
  }

  async type(text: string): Promise<void> {
    const actions = text
      .split('')
      .flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value })));
    await this.session.performActions([{ type: 'key', id: 'keyboard', actions }]);
  }
}
