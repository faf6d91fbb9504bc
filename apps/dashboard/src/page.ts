import { mount, unmount } from 'svelte';
import { type Backend, useBackend } from './api/backend.js';
import App from './app/App.svelte';
import { ignoreComposingEnter } from './app/composition.js';
import { ignoreRepeatedPresses } from './app/repeated-presses.js';
import { type Embedding, embeddingKey } from './embedding.js';
import './styles/tokens.css';
import './styles/base.css';

/** Shows the page until the returned function is called. There can be only one at a time. */
export function openPage(
  target: Element,
  backend: Backend,
  embedding: Embedding = {},
): () => Promise<void> {
  useBackend(backend);
  ignoreComposingEnter();
  ignoreRepeatedPresses();
  const context = new Map([[embeddingKey, embedding]]);
  const show = () => mount(App, { target, context, props: { startOver } });
  let app = show();
  function startOver(): void {
    void unmount(app);
    app = show();
  }
  return () => unmount(app);
}

export { routeOf } from './state/route.js';
