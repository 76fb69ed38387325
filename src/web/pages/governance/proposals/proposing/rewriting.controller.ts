// Serves the pages for rewriting a proposal: its proposer revises or rebases it, and others suggest amendments.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { canonicalCharterText } from '#community';
import { ProposeAmendment } from '#governance/deliberation/amendment.commands.ts';
import { Acting, Command, ForLinkedPersons, notFound, toValidatedCommand, type Html, type SeeOther } from '#http';
import { describeRuleChanges } from '#web/pages/community/charter/changes.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { defined } from '#kernel';
import { findVisibleRevision } from '#governance/deliberation/texts.queries.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import { measureSubjectOf, type ProposedText } from '#governance/proposal-state/measure.ts';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import { listProtocolPhases } from '#governance/protocol-status/courses.queries.ts';
import {
  findVisibleProposal,
  type GovernanceTables,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { RebaseProposal, ReviseProposal, SponsorProposal } from '#governance/proposals/proposal.commands.ts';
import { renderRevisionWarning } from '../../sessions/emergency-offer.page.tsx';
import { describeStart } from '../start.ts';
import type { Sheet } from './fields/sheet.ts';
import { RewritingPage, type RebaseContext, type Rewriting } from './rewriting.page.tsx';
import { openSheet, Sheets } from './sheets.ts';
import { initialFieldsFromQuery } from './starts.tsx';
import { proposalTextForm } from './text.fields.tsx';
import { bodyFieldsFromQuery } from './council.fields.tsx';
import { titleOfMotion } from '../../room/room.ts';

const PERMISSION_BY_REWRITING = {
  revisions: 'revise',
  measure: 'submit',
  amendments: 'amend',
  rebase: 'rebase',
} as const satisfies Readonly<Record<Rewriting, string>>;

/**
 * Loads the proposal named in the URL, and the revision that the form is based on.
 * @throws NotFound if the proposal does not exist or the reader may not see it
 */
async function loadProposalToRewrite(sheet: Sheet) {
  const { visit, choices } = sheet;
  const { proposal = '' } = visit.params;
  const row = findVisibleProposal(choices.governance, visit.viewer, proposal) ?? notFound('proposal', proposal);
  // A refused form is shown again against the latest revision.
  const textRevision = (!visit.refused && Number(sheet.get('textRevision'))) || row.textRevision;
  const { title, prose, measure, topic, requires, privacy, decidedBy } =
    findVisibleRevision(await visit.read(textsView), visit.viewer, proposal, textRevision) ??
    notFound('proposal', proposal);
  const before = {
    title,
    prose,
    measure,
    requires,
    ...defined({ topic: topic ?? undefined, privacy: privacy ?? undefined }),
    ...(decidedBy === 'council' && { decidedBy }),
  };
  const isSettled = !['draft', 'submitted'].includes(row.state);
  return {
    proposal,
    row,
    textRevision,
    before,
    isSettled,
    form: proposalTextForm(isSettled ? 'settled' : 'open', before, { isAdmitted: isSettled }),
  };
}

/** A motion from the floor is one sentence, in both fields. Whoever corrects only one of them means both. */
function keepTitleAndProseAlike(before: Pick<ProposedText, 'title' | 'prose'>, text: ProposedText): ProposedText {
  if (before.title === before.prose && text.prose === before.prose) return { ...text, prose: text.title };
  const followsProse = text.title === before.title && before.title === titleOfMotion(before.prose);
  return followsProse && text.measure.kind === 'resolution' ? { ...text, title: titleOfMotion(text.prose) } : text;
}

@Controller('proposals/:proposal')
export class RewritingPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly sheets: Sheets,
  ) {}

  @Page('revisions')
  async words(@Visiting() visit: Visit): Promise<Html> {
    return this.render(await openSheet(visit), 'revisions');
  }

  @Form('revisions', 'words')
  @ForLinkedPersons()
  async revise(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    if (sheet.isEdit) return this.render(sheet, 'revisions');
    const { proposal, row, before, form } = await loadProposalToRewrite(sheet);
    const text = keepTitleAndProseAlike(before, form.read(sheet));
    // If the proposal is still about the same thing, keep the charter revision that it was first based on. Using the
    // current revision could overwrite a change that the writer has not read.
    const basis = measureSubjectOf(text.measure) === measureSubjectOf(before.measure) ? {} : sheet.writtenAgainst;
    const command = await toValidatedCommand(ReviseProposal, { proposal, ...text, ...basis });
    return this.forms.edit(command, acting, `/proposals/${proposal}`, { visit: sheet.visit, saved: row.textRevision });
  }

  /** An idea's author says what it should decide. The query names the starting point. */
  @Page('measure')
  async measure(@Visiting() visit: Visit): Promise<Html> {
    return this.render(await openSheet(visit), 'measure');
  }

  @Form('measure', 'measure')
  @ForLinkedPersons()
  async chooseMeasure(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    if (sheet.isEdit) return this.render(sheet, 'measure');
    const { proposal, row, form } = await loadProposalToRewrite(sheet);
    const command = await toValidatedCommand(ReviseProposal, {
      proposal,
      ...form.read(sheet),
      ...sheet.writtenAgainst,
    });
    const preview = `/proposals/${proposal}/preview`;
    return this.forms.edit(command, acting, preview, { visit: sheet.visit, saved: row.textRevision });
  }

  @Page('rebase')
  async anew(@Visiting() visit: Visit): Promise<Html> {
    return this.render(await openSheet(visit), 'rebase');
  }

  @Form('rebase', 'anew')
  @ForLinkedPersons()
  async rebase(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    if (sheet.isEdit) return this.render(sheet, 'rebase');
    const { proposal, row, form } = await loadProposalToRewrite(sheet);
    const command = await toValidatedCommand(RebaseProposal, {
      proposal,
      ...form.read(sheet),
      ...sheet.writtenAgainst,
    });
    return this.forms.edit(command, acting, `/proposals/${proposal}`, { visit: sheet.visit, saved: row.textRevision });
  }

  @Page('amendments')
  async otherwise(@Visiting() visit: Visit): Promise<Html> {
    return this.render(await openSheet(visit), 'amendments');
  }

  @Form('amendments', 'otherwise')
  @ForLinkedPersons()
  async amend(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    if (sheet.isEdit) return this.render(sheet, 'amendments');
    const { proposal, textRevision, form } = await loadProposalToRewrite(sheet);
    const command = await toValidatedCommand(ProposeAmendment, {
      proposal,
      against: textRevision,
      ...form.read(sheet),
    });
    return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${proposal}/amendments/${id as string}`);
  }

  @Form('sponsorship', 'words')
  @ForLinkedPersons()
  sponsor(@Command(SponsorProposal) command: SponsorProposal, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
  }

  private async render(typed: Sheet, how: Rewriting): Promise<Html> {
    const { visit } = typed;
    const tables = typed.choices.governance;
    const { row, form, textRevision, isSettled } = await loadProposalToRewrite(typed);
    const may = !visit.isPast && proposalActionsFor(tables, visit.viewer, row, visit)[PERMISSION_BY_REWRITING[how]];
    const isTyped = !typed.isBlank('kind');
    const start = how === 'measure' ? initialFieldsFromQuery(visit).filter(([, text]) => text !== '') : [];
    const sheet = isTyped ? typed : form.filled(typed, [...start, ...bodyFieldsFromQuery(visit)]);
    const moved = how === 'rebase' ? rebaseContextOf(visit, tables, row) : undefined;
    const warning = how === 'revisions' && (await renderRevisionWarning(visit, row));
    return this.pages.show(visit, {
      title: row.title,
      alone: true,
      main: RewritingPage({ sheet, form, row, textRevision, how, may, isTyped, isSettled, moved, warning }),
    });
  }
}

/** The protocol or rules now in force that the proposal would replace. */
function rebaseContextOf(
  visit: Visit,
  tables: GovernanceTables,
  { measure, protocol: code }: ProposalRow,
): RebaseContext {
  const inForce = code === null ? undefined : tables.protocol.get(code);
  return {
    inForce: inForce && {
      title: inForce.title,
      since: describeStart(visit, listProtocolPhases(tables, inForce.key)),
      clauses: inForce.clauses,
      to: `/protocols/${inForce.key}`,
    },
    own: measure.kind === 'adopt-protocol' ? measure.clauses : [],
    rules: describeRuleChanges(visit, measure),
    textChange:
      measure.kind === 'change-charter-text'
        ? { text: measure.text, replaces: canonicalCharterText(visit.community?.charterText ?? '') }
        : undefined,
  };
}
