// Skip ahead: its button, its bar in a trial with a simulated clock, and the page for when nothing is waiting.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { AuthorField } from '#web/kit/author.tsx';

export function SkipButton({ visit: { words, params } }: { readonly visit: Visit }) {
  const about = params['proposal'] ?? params['session'] ?? params['import'];
  return (
    <>
      <AuthorField />
      <button class="later" formaction="/example/skip" name="about" value={about} title={words.example.skipHint}>
        {words.example.skip}
      </button>
    </>
  );
}

export function TrialBar({ visit }: { readonly visit: Visit }) {
  const { trial } = visit.words.example;
  if (!visit.viewer.member || visit.isPast) return undefined;
  return (
    <form class="cast" method="post" aria-label={trial}>
      {trial}
      <SkipButton visit={visit} />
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
