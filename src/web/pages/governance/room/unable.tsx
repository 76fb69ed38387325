// Names whoever could not vote if a vote were started in the room now.
import { WITHOUT_SIGN_IN, WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import { formatNames } from '#web/kit/members.ts';
import { UnconfirmedWarning } from '../paper-votes/entering/entering.page.tsx';
import { couldEnterBallots, MAX_NAMED } from '../paper-votes/entering/entering.ts';
import { attendeesAt } from '#governance/voting/presence.rows.ts';
import type { RoomProps } from './room.ts';
import type { VoteProps } from './vote.tsx';
import { admissionsOf, isForCouncil, isOnRoll } from '#community';
import { msOf } from '#kernel';

export function UnableToVote({ visit, tables, meeting, row }: RoomProps & VoteProps) {
  if (isForCouncil(row)) return null;
  const { unable } = visit.words.room;
  const { rules, governance } = tables;
  const freeze = { position: visit.position, time: msOf(visit.now) };
  const isTooNew = (person: string) =>
    !isOnRoll({ admissions: admissionsOf(visit.people, person) }, freeze, rules.membershipBeforeFreeze);
  const tooNew = [...attendeesAt(governance, meeting.key, visit.position)].filter(isTooNew);
  const noSignIn = visit.people.member.list({ where: WITHOUT_SIGN_IN, limit: MAX_NAMED }).rows.map(({ key }) => key);
  const canBeEntered = couldEnterBallots(visit, row, rules);
  return (
    <>
      {noSignIn.length > 0 && (
        <section>
          <p>
            <b>{unable[canBeEntered ? 'entered' : 'noSignIn']({ names: formatNames(visit, noSignIn) })}</b>
          </p>
          <WithoutSignIn visit={visit} />
        </section>
      )}
      {tooNew.length > 0 && (
        <p>
          <b>{unable.tooNew({ names: formatNames(visit, tooNew) })}</b>
        </p>
      )}
      <UnconfirmedWarning visit={visit} />
    </>
  );
}
