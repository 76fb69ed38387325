// The section of a proposal's page for closing its vote early, or for deciding it at a meeting.
import type { ComponentChildren } from 'preact';
import { type Rules, bodyOf, rulesFor } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { awaitsShowOfHands } from '#governance/show-of-hands/show-of-hands.queries.ts';
import { renderPendingShowOfHands, callShowOfHandsPath } from '../show-of-hands/hands.page.tsx';
import { canDecideByShowOfHands, hasEnoughNoticeForHands, isOnAgenda } from '../show-of-hands/hands.ts';
import { readRoomTables } from '../room/room.ts';
import { listVotingMeetings } from '#governance/room/room.queries.ts';
import { earliestMeetingTime } from '#governance/sessions/notice-period.ts';
import { upcomingSessions, type SessionRow } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { renderEarlyCloseOffer } from './early-close.page.tsx';

type Step = readonly [href: string, label: string];

interface Plan {
  readonly text: string;
  /** The first meeting that could decide the proposal. */
  readonly meeting?: SessionRow | undefined;
  /** The next step, if the proposal is on an agenda already. */
  readonly step?: Step | undefined;
}

async function planRoomVote(visit: Visit, { decidedBy }: ProposalRow, rules: Rules): Promise<Plan> {
  const earliest = earliestMeetingTime(rules, visit.now);
  const meetings = listVotingMeetings(await readRoomTables(visit), visit.now);
  const text = visit.words.room.canDecide({ when: visit.formatDayAndTime(earliest) });
  return { text, meeting: meetings.find((one) => one.beginsAt >= earliest && bodyOf(one) === decidedBy) };
}

async function planShowOfHands(visit: Visit, { key }: ProposalRow, rules: Rules): Promise<Plan> {
  const { canDecide, needsSession, call } = visit.words.sessions.hands;
  const ahead = upcomingSessions(await visit.read(sessionsView)).filter(
    (one) => !one.council && hasEnoughNoticeForHands(visit, one),
  );
  const listing = ahead.find((one) => isOnAgenda(one, key));
  const meeting = listing ?? ahead[0];
  if (!meeting) return { text: needsSession({ when: visit.formatDayAndTime(earliestMeetingTime(rules, visit.now)) }) };
  const text = canDecide({ session: meeting.title, when: visit.formatDayAndTime(meeting.beginsAt) });
  return { text, meeting, step: listing && [callShowOfHandsPath(key, listing), call.title] };
}

/** Leads a steward to the next step: calling a meeting, adding to its agenda, or what follows that. */
function renderMeetingOffer({ words: { sessions } }: Visit, { key }: ProposalRow, { text, meeting, step }: Plan) {
  const towardsAgenda: Step = meeting
    ? [`/sessions/${meeting.key}/agenda/revision?proposal=${key}`, sessions.hands.toAgenda]
    : [`/sessions/new?kind=ordinary&proposal=${key}`, sessions.call];
  const [href, label] = step ?? towardsAgenda;
  return (
    <Section title={sessions.hands.offer}>
      <p>{text}</p>
      <div class="acts">
        <ButtonLink variant="secondary" href={href}>
          {label}
        </ButtonLink>
      </div>
    </Section>
  );
}

export async function renderWaysToDecide(
  visit: Visit,
  row: ProposalRow,
  possible: AllowedProposalActions,
): Promise<ComponentChildren> {
  if (awaitsShowOfHands(row)) return renderPendingShowOfHands(visit, row);
  const mayCall = possible.freeze && visit.actsAs('steward');
  const rules = visit.community && rulesFor(row, visit.community.rules);
  if (!mayCall || !rules) return renderEarlyCloseOffer(visit, row);
  if (rules.roomVotes) return renderMeetingOffer(visit, row, await planRoomVote(visit, row, rules));
  if (canDecideByShowOfHands(visit, row))
    return renderMeetingOffer(visit, row, await planShowOfHands(visit, row, rules));
  return renderEarlyCloseOffer(visit, row);
}
