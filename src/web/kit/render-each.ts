// Renders a long list ahead of its page, so that other requests can be served in between.
import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';

/** Run it with `runInSteps`. The result, which Preact has escaped, is for an element's `dangerouslySetInnerHTML`. */
export function* renderEach<T>(items: Iterable<T>, render: (item: T) => VNode): Generator<void, { __html: string }> {
  const pieces: string[] = [];
  for (const item of items) {
    pieces.push(renderToString(render(item)));
    yield;
  }
  return { __html: pieces.join('') };
}
