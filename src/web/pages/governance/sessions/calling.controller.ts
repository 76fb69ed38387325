// Serves the pages for calling a session and changing its agenda.
import { seesDecision } from '#kernel';
import { Controller } from '@nestjs/common';
import {
  Acting,
  Command,
  ForLinkedPersons,
  notFound,
  ServiceClock,
  type Acknowledgement,
  type Html,
  type SeeOther,
} from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { EndPoll } from '#governance/polls/poll.commands.ts';
import type { ProposalState } from '#governance/proposal-state/machine.ts';
import { newestVisibleProposals, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import {
  sessionKindsCallableBy,
  isDecidableInEmergency,
  emergencyObstaclesFor,
  sessionActionsFor,
} from '#governance/sessions/possible.ts';
import type { SessionKind } from '#governance/sessions/session.events.ts';
import { emergencyRuleOf } from '#governance/sessions/session.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { toReviseAgenda, FilledAgenda, FilledSession, toConveneSession } from './calling.form.ts';
import { CallSessionPage, ReviseAgendaPage } from './calling.page.tsx';
import { findRecordInPlaceOf } from '#governance/sessions/records/standing.ts';
import { readRecordTables } from '../council-table/standing.ts';
import { renderEmergencyStarts } from './emergency-starts.page.tsx';
import { requireSession } from './subject.ts';

/** The states of proposals that can go on an agenda, because they are still undecided. */
const UNDECIDED: readonly ProposalState[] = [
  'deliberation',
  'needs-rebase',
  'submitted',
  'frozen',
  'voting',
  'override-voting',
];
const MAX_PROPOSALS_OFFERED = 40;

/** What the council has already voted on at its table is not offered. */
async function listUndecidedProposals(visit: Visit): Promise<ProposalRow[]> {
  const tables = await readRecordTables(visit);
  return UNDECIDED.flatMap((state) =>
    newestVisibleProposals(tables.governance, visit.viewer, state, MAX_PROPOSALS_OFFERED),
  )
    .filter((row) => !findRecordInPlaceOf(tables, row, visit.now))
    .slice(0, MAX_PROPOSALS_OFFERED);
}

@Controller('sessions')
export class CallingPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly clock: ServiceClock,
  ) {}

  @Page('new')
  async fresh(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, community } = visit;
    const { sessions } = visit.words;
    const { rules } = community ?? notFound('community', 'self');
    const kinds = sessionKindsCallableBy(viewer, rules);
    const asked = visit.refused?.typed.get('kind') ?? visit.query['kind'];
    const kind: SessionKind = (asked ?? kinds[0]) === 'emergency' ? 'emergency' : 'ordinary';
    const limits = emergencyRuleOf({ rules });
    const governance = await visit.read(protocolStatusView);
    const all = await listUndecidedProposals(visit);
    const tables = await visit.read(sessionsView);
    const calling = {
      lastPlace: tables.session
        .list({ order: 'newest' })
        .rows.find(({ key, enteredAt }) => enteredAt === null && seesDecision(viewer, key))?.place,
      kind,
      kinds,
      limits,
      governance,
      starts: kind === 'emergency' && kinds.includes(kind) && (await renderEmergencyStarts(visit)),
      proposals:
        kind === 'ordinary'
          ? all
          : all.filter((row) => row.state === 'deliberation' && isDecidableInEmergency(governance, row)),
      away: kind === 'ordinary' || !limits ? {} : emergencyObstaclesFor(tables, viewer.person ?? '', limits),
    };
    return this.pages.show(visit, { title: sessions.call, alone: true, main: CallSessionPage({ visit, calling }) });
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  convene(
    @Command(FilledSession) filled: FilledSession,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { poll } = filled;
    const command = toConveneSession(filled, visit.say.timeZone, this.clock.now());
    const next = ({ id }: Acknowledgement): string => `/sessions/${id as string}`;
    return poll === undefined
      ? this.forms.carryOut(command, acting, next)
      : this.forms.carryOutWith(command, Object.assign(new EndPoll(), { poll }), acting, next);
  }

  @Page(':session/agenda/revision')
  async revising(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, community } = visit;
    const { rules } = community ?? notFound('community', 'self');
    const sessions = await visit.read(sessionsView);
    const governance = await visit.read(protocolStatusView);
    const row = requireSession(visit, sessions);
    const listed = row.agenda.flatMap((item) =>
      'proposal' in item ? (governance.proposal.get(item.proposal) ?? []) : [],
    );
    const proposals = [
      ...listed,
      ...(await listUndecidedProposals(visit)).filter(({ key }) => !listed.some((one) => one.key === key)),
    ];
    const isPossible = sessionActionsFor({ sessions, governance, rules }, viewer, row, [], visit.now).revise;
    return this.pages.show(visit, {
      title: visit.words.sessions.revise,
      alone: true,
      main: ReviseAgendaPage({ visit, row, proposals, governance, isPossible }),
    });
  }

  @Form(':session/agenda', 'revising')
  @ForLinkedPersons()
  async revise(
    @Command(FilledAgenda) filled: FilledAgenda,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const saved = (await visit.read(sessionsView)).session.get(filled.session)?.agenda;
    return this.forms.edit(await toReviseAgenda(filled), acting, `/sessions/${filled.session}`, { visit, saved });
  }
}
