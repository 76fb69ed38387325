// The sections about a show of hands on a proposal's and a session's page: how to call one, and what it is waiting for.
import { ballotsNeededForQuorum } from '#community';
import { readsCommunity, seesDecision } from '#kernel';
import { MeetingLink } from '../sessions/meeting-link.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { describeRoomTerms } from '../room/room.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { loadShowOfHands, tasksForShowOfHands, type ShowOfHandsOnPage } from './hands.ts';

interface Props {
  readonly visit: Visit;
  readonly seen: ShowOfHandsOnPage;
}

const formatNames = (visit: Visit, people: readonly string[], type?: 'disjunction'): string =>
  visit.say.list(
    people.map((one) => visit.nameNotingIfLeft(one)),
    type,
  );

function TellersStatus({ visit, seen: { row, tellers, proposed, namers, mayName, needsTellers } }: Props) {
  const { hands } = visit.words.sessions;
  const form = `/proposals/${row.key}/tellers`;

  const isAsked = needsTellers && mayName && namers.includes(visit.viewer.person ?? '');
  return (
    <>
      <p>
        {tellers.length > 0 ? hands.tellers({ names: formatNames(visit, tellers) }) : hands.noTellers}{' '}
        {proposed &&
          hands.proposed({ steward: visit.name(proposed.steward), names: formatNames(visit, proposed.officers) })}{' '}
        {needsTellers &&
          !isAsked &&
          (namers.length === 0
            ? hands.tooFew
            : hands.waitsFor({ names: formatNames(visit, namers, 'disjunction') }))}{' '}
        {mayName && !isAsked && (
          <a class="minor" href={form}>
            {hands.rename}
          </a>
        )}
      </p>
      {isAsked && (
        <div class="acts">
          <ButtonLink href={form}>{proposed ? hands.agree : hands.name.title}</ButtonLink>
        </div>
      )}
    </>
  );
}

function TellerCountsStatus({ visit, seen: { row, session, tellers, entered, mayCount } }: Props) {
  const { hands } = visit.words.sessions;
  if (tellers.length === 0) return null;
  if (session.state !== 'open') return <p>{hands.notOpen}</p>;
  const missing = tellers.filter((one) => !entered.includes(one));
  const hasEntered = entered.includes(visit.viewer.person ?? '');
  return (
    <>
      {missing.length === 0 ? (
        <p>
          <b>{hands.differ}</b>
        </p>
      ) : (
        <p>{hands.awaited({ names: formatNames(visit, missing) })}</p>
      )}
      {mayCount && (
        <div class="acts">
          <ButtonLink
            variant={hasEntered && missing.length > 0 ? 'secondary' : 'primary'}
            href={`/proposals/${row.key}/hands`}
          >
            {hasEntered ? hands.countAgain : hands.count.title}
          </ButtonLink>
        </div>
      )}
    </>
  );
}

/** Shows the quorum, and who the vote is waiting for. Only members see the names. */
export function HandsProgress({ visit, seen }: Props) {
  const { rule, rollSize } = seen.row;
  const { say, viewer, words } = visit;
  return (
    <>
      {rule && rollSize !== null && (
        <p>
          {words.sessions.hands.quorum({
            needed: say.number(ballotsNeededForQuorum(rule, rollSize)),
            roll: say.number(rollSize),
          })}
        </p>
      )}
      {readsCommunity(viewer) && (
        <div class="no-print">
          <TellersStatus visit={visit} seen={seen} />
          <TellerCountsStatus visit={visit} seen={seen} />
        </div>
      )}
    </>
  );
}

export async function renderPendingShowOfHands(visit: Visit, row: ProposalRow) {
  const { hands } = visit.words.sessions;
  const seen = await loadShowOfHands(visit, row);
  const { key, beginsAt, place } = seen.session;
  return (
    <Section class={tasksForShowOfHands(visit, seen).length > 0 ? 'yours hands' : 'hands'} title={hands.title}>
      <p>
        <MeetingLink visit={visit} meeting={seen.session} />, {visit.formatDayAndTime(beginsAt)}
        {seesDecision(visit.viewer, key) && `, ${place}`}
      </p>
      <p>
        {hands.noBallots} {describeRoomTerms(visit, row)}
      </p>
      <HandsProgress visit={visit} seen={seen} />
    </Section>
  );
}

export const callShowOfHandsPath = (proposal: string, { key }: SessionRow): string =>
  `/proposals/${proposal}/show-of-hands?session=${key}`;
