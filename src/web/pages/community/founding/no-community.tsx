// What Today and the dashboard show until there is a community.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';

/** Before the founding, now or at the moment being viewed. */
export function NoCommunity({ visit }: { readonly visit: Visit }) {
  const { today } = visit.words;
  if (visit.isPast) return <Headline>{today.notYetThen}</Headline>;
  return (
    <>
      <Headline detail={today.notYetNext}>{today.notYet}</Headline>
      <ButtonLink href="/founding">{today.found}</ButtonLink>
    </>
  );
}
