// Renders a long list bit by bit, so that other requests are served in between.
import type { VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { nextStep } from '#runtime';

/** HTML that Preact has already rendered and escaped, for an element's `dangerouslySetInnerHTML`. */
export interface Rendered {
  readonly __html: string;
}

const STEP_MS = 10;

export async function renderInSteps<T>(
  items: Iterable<T>,
  render: (item: T) => VNode,
  pause = nextStep,
): Promise<Rendered> {
  const pieces: string[] = [];
  let stepEnd = 0;
  for (const item of items) {
    if (performance.now() > stepEnd) {
      await pause();
      stepEnd = performance.now() + STEP_MS;
    }
    pieces.push(renderToString(render(item)));
  }
  return { __html: pieces.join('') };
}
