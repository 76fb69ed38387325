// For two weeks after a restore, says up to when the record is complete, and what to check.
import { after, type Instant } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';

const SHOWN_FOR = { days: 14 };

/** @param closedAt limits it to the restores that may have lost ballots of a vote which closed then */
export function renderRestoreNotice(visit: Visit, about: 'everything' | 'ballot' | 'result', closedAt?: Instant) {
  const { restores: words } = visit.words;
  const { viewer, say } = visit;
  const recent = [...visit.people.restore.scan()]
    .filter(({ at }) => after(at, SHOWN_FOR) > visit.now)
    .filter(({ upTo, at }) => closedAt === undefined || (upTo < closedAt && closedAt <= at));
  if (recent.length === 0) return undefined;
  return (
    <section class="meanwhile">
      <h2>{words.title}</h2>
      {recent.map(({ upTo, at }) => (
        <p>{words.gap({ upTo: say.dayAndTime(upTo), at: say.dayAndTime(at) })}</p>
      ))}
      {about === 'ballot' && viewer.member && <p>{words.checkBallot}</p>}
      {about === 'everything' && viewer.linked && (
        <p>
          <Phrase of={words.checkOwn({ link: linkTo('/my-page#devices') })} />
        </p>
      )}
      {about === 'everything' && viewer.roles.includes('steward') && <p>{words.checkOffice}</p>}
      {about === 'everything' && visit.actsAs('keeper', 'steward') && (
        <p>
          <Phrase of={words.checkPaydays({ link: linkTo('/paydays') })} />
        </p>
      )}
    </section>
  );
}
