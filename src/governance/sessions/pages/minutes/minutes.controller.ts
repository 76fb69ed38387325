// Serves a session's minutes and the agreements, with the forms that approve minutes and tick agreements.
import { Controller } from '@nestjs/common';
import { IsBoolean, IsUUID } from 'class-validator';
import { shareableOriginOf } from '#community/people/pages/shareable-origin.ts';
import { loadKeyAndCheckpoint } from '#history/proofs/pages/key-and-checkpoint.tsx';
import { Proofs } from '#history/proofs/proofs.service.ts';
import {
  Acting,
  Command,
  ForLinkedPersons,
  Inquiries,
  LogReader,
  NOBODY,
  notFound,
  PublicUrl,
  type Html,
  type SeeOther,
} from '#http';
import { contentHash, defined } from '#kernel';
import { Optional } from '#validation';
import { Forms } from '#web/forms.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { findVisibleProposal, type GovernanceTables } from '../../../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../../../protocol-status/protocol-status.view.ts';
import { ApproveMinutes, TickAgreement } from '../../minutes/minutes.commands.ts';
import { minutesInquiry, type MinutedProposal, type Minutes } from '../../minutes/minutes.inquiry.ts';
import { agreementsUnder, type AgreementRow } from '../../minutes/minutes.queries.ts';
import { AGREEMENT_STATES } from '../../minutes/minutes.rows.ts';
import type { AgendaItem } from '../../session.events.ts';
import type { SessionTables } from '../../sessions.queries.ts';
import { sessionsView } from '../../sessions.view.ts';
import { requireSession, timelineMarksOf } from '../subject.ts';
import { AgreementPage, AgreementsPage } from './agreement.page.tsx';
import { MinutesPage, type MinutesItem } from './minutes.page.tsx';

class FilledTick {
  @IsUUID()
  readonly agreement!: string;

  @IsBoolean()
  readonly done!: boolean;

  /** The session whose page the tick was made on. */
  @Optional()
  @IsUUID()
  readonly back?: string;
}

const requireAgreement = ({ params: { agreement = '' } }: Visit, tables: SessionTables): AgreementRow =>
  tables.agreement.get(agreement) ?? notFound('agreement', agreement);

@Controller()
export class MinutesPages {
  constructor(
    private readonly forms: Forms,
    private readonly inquiries: Inquiries,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly proofs: Proofs,
    private readonly site: PublicUrl,
  ) {}

  @Page('sessions/:session/minutes')
  async minutes(@Visiting() visit: Visit): Promise<Html> {
    const [tables, governance] = [await visit.read(sessionsView), await visit.read(protocolStatusView)];
    const row = requireSession(visit, tables);
    const found = await this.inquiries.answer(
      minutesInquiry,
      { session: row.key },
      { by: visit.viewer.person ?? NOBODY, asOf: visit.position },
    );
    const origin = shareableOriginOf(visit.origin, this.site);
    const seen = {
      row,
      tables,
      minutes: found,
      ...(found
        ? groupMinutesByAgenda(visit, found, governance, (item) => agreementsUnder(tables, row, item))
        : { agenda: [], besides: [] }),
      seal: await loadKeyAndCheckpoint(this.proofs, visit, origin),
      address: `${origin}/sessions/${row.key}/minutes`,
    };
    return this.pages.show(visit, {
      title: `${visit.words.sessions.minutes.title}: ${row.title}`,
      marks: timelineMarksOf(visit, row, this.log),
      main: MinutesPage({ visit, seen }),
    });
  }

  @Form('sessions/:session/approval', 'minutes')
  @ForLinkedPersons()
  approve(@Command(ApproveMinutes) command: ApproveMinutes, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sessions/${command.approvedIn}`);
  }

  @Page('agreements')
  async agreements(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(sessionsView);
    const state = AGREEMENT_STATES.find((one) => one === visit.query['state']);
    const page = tables.agreement.list({
      order: 'newest',
      ...defined({ after: visit.query['after'], where: state && { state } }),
    });
    const main = AgreementsPage({ visit, tables, page });
    return this.pages.show(visit, { title: visit.words.minutes.all.title, main });
  }

  @Page('agreements/:agreement')
  async agreement(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(sessionsView);
    const row = requireAgreement(visit, tables);
    const main = AgreementPage({ visit, tables, row });
    return this.pages.show(visit, { title: shortenToExcerpt(row.text, 70), main });
  }

  @Form('agreements/:agreement/done', 'agreement')
  @ForLinkedPersons()
  async tick(
    @Command(FilledTick) { agreement, done, back }: FilledTick,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { session } = requireAgreement(visit, await visit.read(sessionsView));
    const to = back === undefined ? `/agreements/${agreement}` : `/sessions/${back}#to-do`;
    return this.forms.carryOut(Object.assign(new TickAgreement(), { session, agreement, done }), acting, to);
  }
}

/** Splits the minutes into the agenda's items and the decisions made outside the agenda. */
function groupMinutesByAgenda(
  { viewer, words: { sessions } }: Visit,
  { agenda, notes, handled }: Minutes,
  governance: GovernanceTables,
  agreedUnder: (item: AgendaItem) => readonly AgreementRow[],
): { readonly agenda: readonly MinutesItem[]; readonly besides: readonly MinutedProposal[] } {
  const listed = agenda.map((item): MinutesItem => {
    const note = notes.find((one) => contentHash(one.item) === contentHash(item))?.note;
    const common = { ...defined({ note }), agreements: agreedUnder(item) };
    if ('words' in item) return { ...common, title: item.words, entries: [] };
    const title = findVisibleProposal(governance, viewer, item.proposal)?.title;
    if (title === undefined) return { ...common, title: sessions.unseen, entries: [] };
    return {
      ...common,
      title,
      proposal: item.proposal,
      entries: handled.find(({ proposal }) => proposal === item.proposal)?.entries ?? [],
    };
  });
  return {
    agenda: listed,
    besides: handled.filter(({ proposal }) => !listed.some((one) => one.proposal === proposal)),
  };
}
