// Skip ahead: its button, its bar in a trial with a simulated clock, and the page for when nothing is waiting.
import type { Instant } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { AuthorField } from '#web/kit/author.tsx';
import { type Skips, subjectOfPage } from './waits.ts';

export interface SkipProps {
  readonly visit: Visit;
  /** Undefined while the views are being built. */
  readonly skips: Skips | undefined;
}

const formatWhen = ({ say, now }: Visit, at: Instant): string =>
  say.day(at) === say.day(now) ? say.time(at) : say.day(at).replaceAll(' ', '\u00a0');

export function SkipButton({ visit, skips }: SkipProps) {
  const { example } = visit.words;
  const next = skips?.next;
  return (
    <>
      <AuthorField />
      <button
        class="later"
        formaction="/example/skip"
        name="about"
        value={subjectOfPage(visit)}
        title={example.skipHint}
      >
        {next ? example.skipTo({ when: formatWhen(visit, next.at) }) : example.skip}
      </button>
      {skips?.leadsToOutcome && (
        <button class="later" formaction="/example/skip" name="outcomeOf" value={next?.about}>
          {example.skipToOutcome}
        </button>
      )}
    </>
  );
}

export function TrialBar({ visit, skips }: SkipProps) {
  const { trial } = visit.words.example;
  if (!visit.viewer.member || visit.isPast) return undefined;
  return (
    <form class="cast" method="post" aria-label={trial}>
      {trial}
      <SkipButton visit={visit} skips={skips} />
    </form>
  );
}

export function NothingToSkipPage({ visit: { words } }: { readonly visit: Visit }) {
  return (
    <div class="slim">
      <Headline detail={words.example.nothingWhy} actions={<ButtonLink href="/">{words.refused.toToday}</ButtonLink>}>
        <b>{words.example.nothing}</b>
      </Headline>
    </div>
  );
}
