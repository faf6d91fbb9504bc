import { readText } from '../../api/request.js';

/** Shows a response in a new tab. A link cannot do that if the request needs a token. */
export async function openText(url: string): Promise<void> {
  // Browsers allow a new tab only during the click.
  const tab = window.open();
  if (tab === null) return;
  tab.document.title = url;
  const text = tab.document.body.appendChild(tab.document.createElement('pre'));
  text.textContent = await readText(url).catch(() => `${url} does not respond.`);
}
