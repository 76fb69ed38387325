// What happened, and what comes: filled and empty squares on a line.
import type { Instant } from '#kernel';
import type { Visit } from '../visit.ts';

export interface Step {
  readonly at: Instant;
  readonly text: string;
  readonly isAhead: boolean;
  /** Something ends then, rather than begins. */
  readonly isEnd?: boolean;
}

export const Steps = ({ visit, steps }: { readonly visit: Visit; readonly steps: readonly Step[] }) => (
  <ol class="steps">
    {steps.map(({ at, text, isAhead, isEnd }) => (
      <li class={isAhead ? 'next' : undefined}>
        <b>{(isEnd ? visit.say.end : visit.say).dayAndTime(at)}</b>
        {text}
      </li>
    ))}
  </ol>
);
