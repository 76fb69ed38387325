// The forms of a show of hands: calling it, naming its tellers, and entering their counts.
import { decideVoteOutcome } from '#community';
import { isolate } from '#messages';
import { commandForm } from '#web/command-form/command-form.ts';
import { searchMembersWithSignIn, filterByName } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { CallShowOfHands, CountHands, NameTellers } from '#governance/show-of-hands/show-of-hands.commands.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import { upcomingSessions } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { findLastTellers, tellersOf } from '#governance/show-of-hands/show-of-hands.queries.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { ineligibleTellersFor, hasEnoughNoticeForHands, isOnAgenda, listVotersPresent } from './hands.ts';

async function loadProposalWithSessions(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const listing = upcomingSessions(await visit.read(sessionsView)).filter((one) => isOnAgenda(one, subject.row.key));
  return { ...subject, listing, inTime: listing.filter((one) => hasEnoughNoticeForHands(visit, one)) };
}

const callForm = commandForm(CallShowOfHands, {
  path: 'proposals/:proposal/show-of-hands',
  subject: loadProposalWithSessions,
  hidden: ({ row }) => ({ textRevision: row.textRevision }),
  text: (words) => words.sessions.hands.call,
  pickers: {
    session: (visit, _, { inTime }) =>
      inTime.map(({ key, title, beginsAt }) => ({
        id: key,
        name: `${isolate(title)}, ${visit.formatDayAndTime(beginsAt)}`,
      })),
  },
  initial: ({ inTime }, { query }) => ({ session: query['session'] ?? inTime[0]?.key ?? '' }),
  sample: ({ inTime, listing }) => ({ session: (inTime[0] ?? listing[0])?.key ?? '' }),
});

async function loadProposalWithTellers(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const barred = ineligibleTellersFor(visit, subject.row, visit.viewer.person ?? '');
  const polling = await visit.read(pollingView);
  const { proposed, tellers } = tellersOf(polling, subject.row);
  const named = proposed?.officers ?? (tellers.length > 0 ? tellers : findLastTellers(polling));
  return {
    ...subject,
    ...(subject.row.room !== null && { href: `/sessions/${subject.row.room}` }),
    barred,
    named: named.filter((one) => !barred.has(one)),
  };
}

const tellersForm = commandForm(NameTellers, {
  path: 'proposals/:proposal/tellers',
  subject: loadProposalWithTellers,
  text: (words) => words.sessions.hands.name,
  pickers: {
    tellers: async (visit, search, { barred }) =>
      (await searchMembersWithSignIn(visit, search)).filter(({ id }) => !barred.has(id)),
  },
  needsSignIn: 'counting',
  saved: ({ named }) => ({ tellers: named }),
  sample: () => ({ tellers: [] }),
});

/**
 * Loads the proposal and the voters present, for a teller's count form. Tellers arrive from the session's page, so the
 * form returns them there.
 */
async function loadProposalWithVoters(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const { row } = subject;
  return {
    ...subject,
    ...(row.meeting !== null && { href: `/sessions/${row.meeting}` }),
    voters: await listVotersPresent(visit, row),
  };
}

function describeCount({ yes, no, abstain }: CountHands, { row }: { readonly row: ProposalRow }, { words }: Visit) {
  const outcome = row.rule ? decideVoteOutcome(row.rule, { yes, no, abstain, roll: row.rollSize ?? 0 }) : 'NoQuorum';
  const { carried, notCarried } = words.room.result;
  const figures = words.sessions.hands.means({
    verdict: outcome === 'passed' ? carried : notCarried,
    yes,
    no,
    abstain,
  });
  return outcome === 'passed' || outcome === 'NotApproved' ? figures : `${figures} ${words.decisions.outcome[outcome]}`;
}

const countForm = commandForm(CountHands, {
  path: 'proposals/:proposal/hands',
  subject: loadProposalWithVoters,
  text: (words) => words.sessions.hands.count,
  pickers: { present: (_, search, { voters }) => filterByName(voters, search) },
  meaning: describeCount,
  initial: ({ voters }) => ({ present: voters.map(({ id }) => id) }),
  sample: ({ voters }) => ({ present: voters.map(({ id }) => id), yes: 0, no: 0, abstain: 1 }),
});

export const handsForms = [callForm, tellersForm, countForm];
