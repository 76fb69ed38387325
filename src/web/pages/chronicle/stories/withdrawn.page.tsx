// What stands in the place of a withdrawn story, or of a withdrawn version of one.
import { readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { mayWrite } from '#chronicle/media';
import type { Withdrawal } from '#chronicle/stories';

interface Props {
  readonly visit: Visit;
  readonly withdrawal: Withdrawal;
  /** Whether a later version of the story is public. */
  readonly hasNewer: boolean;
  readonly hasDraft: boolean;
}

export function WithdrawnStoryPage({
  visit,
  withdrawal: { key, at, before, title, reason },
  hasNewer,
  hasDraft,
}: Props) {
  const { withdrawn, list } = visit.words.stories;
  const day = visit.say.full(at);
  const path = `/stories/${key}`;
  const actions = (
    <>
      {hasNewer && <ButtonLink href={path}>{withdrawn.current}</ButtonLink>}
      {hasDraft && mayWrite(visit) && !visit.isPast && (
        <ButtonLink href={`${path}/draft`}>{withdrawn.reopen}</ButtonLink>
      )}
      <ButtonLink variant="secondary" href="/stories">
        {list.all}
      </ButtonLink>
    </>
  );
  return (
    <>
      <Headline actions={actions}>{(hasNewer ? withdrawn.version : withdrawn.story)({ day })}</Headline>
      {readsCommunity(visit.viewer) && (
        <section class="lead">
          <p>{withdrawn.forMembers({ title })}</p>
          <UserText>{visit.words.people.said({ text: reason })}</UserText>
          <p class="foot">
            <a href={`${path}?asOf=${before - 1}`}>{withdrawn.read}</a>
            <a href={`/record?about=${key}`}>{withdrawn.record}</a>
          </p>
        </section>
      )}
    </>
  );
}
