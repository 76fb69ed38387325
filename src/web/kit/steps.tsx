// A timeline of past and upcoming steps, drawn as filled and empty squares.
import type { Instant } from '#kernel';
import type { Visit } from '../visit.ts';

export interface Step {
  readonly at: Instant;
  readonly text: string;
  readonly isAhead: boolean;
  /** True if `at` is the end of a period, which is formatted differently from a start. */
  readonly isEnd?: boolean;
}

export const DatedStepList = ({ visit, steps }: { readonly visit: Visit; readonly steps: readonly Step[] }) => (
  <ol class="steps">
    {steps.map(({ at, text, isAhead, isEnd }) => (
      <li class={isAhead ? 'next' : undefined}>
        <b>{(isEnd ? visit.say.end : visit.say).dayAndTime(at)}</b>
        {text}
      </li>
    ))}
  </ol>
);
