// Serves a session's minutes and the agreements, with the forms that withdraw objections and tick agreements.
import { Controller } from '@nestjs/common';
import { IsBoolean, IsUUID } from 'class-validator';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { formatPublicKey } from '#history/proofs';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { Acting, Command, ForLinkedPersons, LogReader, notFound, PublicUrl, type Html, SeeOther } from '#http';
import { Optional } from '#validation';
import { Forms } from '#web/forms.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { readRoomTables } from '../../room/room.ts';
import { SessionDocuments } from '#governance/sessions/documents.service.ts';
import { TickAgreement, WithdrawMinutesObjection } from '#governance/sessions/minutes/minutes.commands.ts';
import {
  findVisibleAgreement,
  listAgreements,
  type AgreementRow,
} from '#governance/sessions/minutes/minutes.queries.ts';
import { AGREEMENT_STATES } from '#governance/sessions/minutes/minutes.rows.ts';
import { composePaper } from '#governance/sessions/paper/paper.ts';
import { SHARE_SCRIPTS } from '../../proposals/share.tsx';
import type { SessionTables } from '#governance/sessions/sessions.queries.ts';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { requireSession, timelineMarksOf } from '../subject.ts';
import { readRecordTables } from '../../council-table/standing.ts';
import { AgreementPage, AgreementsPage } from './agreement.page.tsx';
import { voiceOf } from './lines.tsx';
import { MinutesPage } from './minutes.page.tsx';
import { describeTermsOfVotes } from './terms.ts';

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

const requireAgreement = ({ viewer, params: { agreement = '' } }: Visit, tables: SessionTables): AgreementRow =>
  findVisibleAgreement(tables, viewer, agreement) ?? notFound('agreement', agreement);

@Controller()
export class MinutesPages {
  constructor(
    private readonly forms: Forms,
    private readonly documents: SessionDocuments,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly proofs: Proofs,
    private readonly site: PublicUrl,
  ) {}

  @Page('sessions/:session/minutes')
  async minutes(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(sessionsView);
    const row = requireSession(visit, tables);
    const [minutes] = await this.documents.readMinutes([row.key], visit.position, visit.viewer);
    const terms = minutes && (await describeTermsOfVotes(visit, minutes));
    const paper = minutes && composePaper(voiceOf(visit), { ...minutes, terms });
    const address = `${shareableOriginOf(visit.origin, this.site)}/sessions/${row.key}/minutes`;
    const publicKey = formatPublicKey(this.proofs.publicKey());
    const room = await readRoomTables(visit);
    return this.pages.show(visit, {
      title: `${visit.words.sessions.minutes.title}: ${row.title}`,
      marks: timelineMarksOf(visit, row, this.log),
      scripts: SHARE_SCRIPTS,
      main: MinutesPage({ visit, row, tables, room, paper, address, publicKey }),
    });
  }

  @Form('sessions/:session/objections/:objection/withdrawal', 'minutes')
  @ForLinkedPersons()
  withdraw(
    @Command(WithdrawMinutesObjection) command: WithdrawMinutesObjection,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/sessions/${command.session}/minutes`);
  }

  @Page('agreements')
  async agreements(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(sessionsView);
    const state = AGREEMENT_STATES.find((one) => one === visit.query['state']);
    const page = listAgreements(tables, visit.viewer, { state, after: visit.query['after'] });
    const main = AgreementsPage({ visit, tables: await readRecordTables(visit), page });
    return this.pages.show(visit, { title: visit.words.minutes.all.title, main });
  }

  @Page('agreements/:agreement')
  async agreement(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const tables = await visit.read(sessionsView);
    // The minutes say who struck an agreement out, and when.
    const [last] = tables.change.list({
      where: { subject: visit.params['agreement'] ?? '' },
      order: 'newest',
      limit: 1,
    }).rows;
    if (last?.change.of === 'agreement' && !last.change.after)
      return new SeeOther(visit.to(`/sessions/${last.session}/minutes`));
    const row = requireAgreement(visit, tables);
    const main = AgreementPage({ visit, tables: await readRecordTables(visit), agreement: row });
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
