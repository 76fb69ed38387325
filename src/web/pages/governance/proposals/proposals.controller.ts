// Serves the proposals board, a proposal's page with its ballot and comments, and the ballot receipt.
import { Controller } from '@nestjs/common';
import { derivedId, maySee, readsCommunity } from '#kernel';
import {
  Acting,
  Command,
  Commands,
  ForLinkedPersons,
  type Html,
  LogReader,
  notFound,
  parsePeriod,
  PublicUrl,
  Secrets,
  SeeOther,
} from '#http';
import { buildReceiptStatement } from '#personal/my-page';
import { Forms } from '#web/forms.ts';
import { searchQueryOf } from '#web/kit/find.tsx';
import { Pages, type Mark } from '#web/pages.ts';
import { Histories } from '#web/pages/history/record/histories.ts';
import { describeHoldLocation } from '#web/kit/hold-words.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import { describeRecordInPlaceOf, readRecordTables } from '../council-table/standing.ts';
import { renderTableParts } from '../council-table/on-proposal.tsx';
import { findMeantItem, listReplaceableItems, toItemReplacement } from '../room/in-place.tsx';
import { renderAwaitedMeeting, renderMotionOffer, renderRoomOutcome } from '../room/on-proposal.page.tsx';
import { Lookups } from '../voting/lookups.ts';
import type { Visit } from '#web/visit.ts';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import type { InterimTally } from '#governance/delegation/interim-tally.ts';
import { listAmendments } from '#governance/deliberation/amendments.queries.ts';
import { amendmentsView } from '#governance/deliberation/amendments.view.ts';
import { commentsView } from '#governance/deliberation/comments.view.ts';
import { sponsorsView } from '#governance/deliberation/sponsors.view.ts';
import { readProposalTimeline } from '#governance/deliberation/timeline.ts';
import { SPONSORABLE } from '#governance/proposal-state/machine.ts';
import { renderLatestAgreements } from '../sessions/minutes/agreement.page.tsx';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import {
  isVotingOpen,
  ownBallotOf,
  findVisibleProposal,
  type GovernanceTables,
  type ProposalPage as Found,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { listRivalsShown } from '#governance/protocol-status/rivals.queries.ts';
import { findBallotPosition } from '#governance/voting/ballot-entry.ts';
import { SubmitProposal } from '#governance/proposals/proposal.commands.ts';
import { MakeComment } from '#governance/deliberation/comment.commands.ts';
import { renderProposalDisputes, renderWhyCannotDispute } from '../disputes/on-proposal.page.tsx';
import { listPollingLinks, renderPollingSections } from '../paper-votes/on-proposal.page.tsx';
import { EnteredBallotsSection } from '../paper-votes/entering/entering.page.tsx';
import { awaitsInspection } from '../paper-votes/roll/open-roll.ts';
import { loadOfferedKeys, willBeSealed } from '../privacy/keys.ts';
import { renderEarlyCloseOffer } from '../sessions/early-close.page.tsx';
import { isCalledToDecide, renderEmergencyOffer, suitsEmergency } from '../sessions/emergency-offer.page.tsx';
import { renderWaysToDecide } from '../sessions/on-proposal.page.tsx';
import { toCastBallot, FilledBallot } from '../voting/ballot.form.ts';
import { castFromForm } from '../voting/casting.ts';
import { listWaitingVotes } from '../voting/next-vote.tsx';
import { renderAttachments } from '../deliberation/attachments.tsx';
import { renderCorrectionLink, renderTakeBackOffer } from '../deliberation/taking-back.tsx';
import { CommentReader } from '../deliberation/comments.controller.ts';
import { ReceiptPage } from '../voting/receipt.page.tsx';
import { renderReminderOffer } from '../voting/reminders.page.tsx';
import { canOpenOnAdmission, FilledAdmission, pathAfterAdmission, toAdmitProposal } from './admit.form.ts';
import { buildProposalBoard, listAll, listDecided, listVotesIn } from './board.ts';
import { AllPage, DecidedPage, OpenPage } from './board.page.tsx';
import { describeProposalEffect, proposalHeadlineOf } from './effect.ts';
import { FilledFreeze, toFreezeProposal } from './freeze.form.ts';
import { IdeaPage } from './ideas/idea.page.tsx';
import { loadRuleMarks } from './marks.ts';
import { describeVoteStanding } from './proposal.ts';
import { ProposalPage } from './proposal.page.tsx';
import { renderProposeAgain } from './proposing/again.tsx';
import { ResolutionStatus } from './resolution.tsx';
import { explainProposalStatus, isStillAhead, proposalStageOf, proposalTabOf, describeProposalState } from './state.ts';
import { listDoneStep, listPastSteps, listUpcomingSteps } from './timeline.ts';
import { composeVoteMessage, SHARE_SCRIPTS, ShareSection } from './share.tsx';
import { TurnoutPage } from './turnout.page.tsx';
import { renderCouncilParts } from './council.tsx';
import { renderOutstandingPay } from '#web/pages/custody/paydays/outstanding.tsx';
import { ProposalConflicts } from './conflicts.tsx';
import { wonTermsOf } from '#governance/protocol-status/won-terms.queries.ts';
import { renderWonTermLink } from './won-terms.tsx';

const proposalIdOf = ({ params }: Visit): string => params['proposal'] ?? '';

const listBallotScripts = (row: Found): string[] => [
  ...(row.privacy === 'sealed' ? ['ballot'] : []),
  ...(row.room !== null && isVotingOpen(row) ? ['time-left'] : []),
];

const renderPayOfAccused = (visit: Visit, tables: GovernanceTables, row: Found) =>
  row.measure.kind === 'expel-member' && isStillAhead(proposalStageOf(tables, row))
    ? renderOutstandingPay(visit, row.measure.person, 'leaving')
    : null;

@Controller('proposals')
export class ProposalPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly log: LogReader,
    private readonly secrets: Secrets,
    private readonly comments: CommentReader,
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly lookups: Lookups,
    private readonly site: PublicUrl,
  ) {}

  @Page('')
  async board(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const search = searchQueryOf(visit);
    if (search) return new SeeOther(visit.to(`/search?q=${encodeURIComponent(search)}&in=decisions`));
    const tables = await visit.read(protocolStatusView);
    const { show, after } = visit.query;
    const all = visit.query['all'] ?? (show === undefined && after);
    const period = parsePeriod(visit.query, visit.say.timeZone);
    const renderList = async () => {
      if (period) return TurnoutPage({ visit, period, ...listVotesIn(visit, tables, period) });
      if (all) return AllPage({ visit, tables, records: await readRecordTables(visit), all: listAll(visit, tables) });
      if (show === 'decided')
        return DecidedPage({
          visit,
          tables,
          decided: listDecided(visit, tables),
          agreed: await renderLatestAgreements(visit),
        });
      const comments = await visit.read(commentsView);
      return OpenPage({
        visit,
        tables,
        comments,
        board: buildProposalBoard(visit, await readRecordTables(visit), comments),
      });
    };
    return this.pages.show(visit, {
      title: visit.words.decisions.title,
      tab: period || all || show === 'decided' ? 'decided' : 'open',
      marks: await loadRuleMarks(visit),
      main: await renderList(),
    });
  }

  @Page(':proposal')
  async proposal(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(protocolStatusView);
    const row = this.requireProposal(visit, tables);
    const possible = proposalActionsFor(tables, visit.viewer, row, visit);
    const { rows, next } = await this.comments.loadPage(visit, row.key);
    const moves = readProposalTimeline(this.log, row.key, visit.position);
    const wasSubmitted = moves.some(({ type }) => type === 'ProposalSubmitted');
    const effect = describeProposalEffect(visit, tables, row);
    const inRoom = await renderAwaitedMeeting(visit, row);
    const replaceable = possible.admit ? await listReplaceableItems(visit, row, this.log) : [];
    const isForMeeting = Boolean(inRoom ?? findMeantItem(replaceable));
    const council = await renderCouncilParts(visit, tables, row, possible);
    const opensOnAdmission =
      possible.admit && !isForMeeting && !council.obstacle && canOpenOnAdmission(visit, tables, row);
    const message = composeVoteMessage(visit, row, shareableOriginOf(visit.origin, this.site));
    const awaitsMeeting = await isCalledToDecide(visit, row);
    const table = await renderTableParts(visit, tables, row);
    const seen = {
      row,
      possible,
      headline: proposalHeadlineOf(visit, tables, row),
      stage: proposalStageOf(tables, row),
      state:
        describeRecordInPlaceOf(visit, await readRecordTables(visit), row) ?? describeProposalState(visit, row, tables),
      explanation: explainProposalStatus(visit, tables, row, moves),
      again: renderProposeAgain(visit, tables, row),
      correction: renderCorrectionLink(visit, tables, row),
      resolution: ResolutionStatus({ visit, tables, row }),
      conflicts: ProposalConflicts({ visit, tables, row }),
      pay: wasSubmitted && (await renderPayOfAccused(visit, tables, row)),
      attachments: await renderAttachments(visit, row.key, possible),
      effect: { ...effect, sentences: [...effect.sentences, ...(await describeHoldLocation(visit, row.measure))] },
      standing: describeVoteStanding(visit, tables, row, await this.loadRunningCount(visit, tables, row)),
      steps: [
        ...listPastSteps(visit, row, moves),
        ...listDoneStep(visit, tables, row),
        ...(table.standing ? [] : listUpcomingSteps(visit, row)),
      ],
      opensOnAdmission,
      council,
      table,
      suitsEmergency: suitsEmergency(visit, tables, row),
      awaitsMeeting,
      inRoom,
      replaceable,
      motion: await renderMotionOffer(visit, row),
      emergency: await renderEmergencyOffer(visit, row, possible),
      rivals: listRivalsShown(tables, row, possible),
      keys: possible.freeze && willBeSealed(visit, row) ? await loadOfferedKeys(visit, row) : undefined,
      comments: rows,
      moreComments: next,
      ...(await this.loadAmendments(visit, tables, row)),
      ...(await this.loadSponsors(visit, row)),
      awaitsInspection: await awaitsInspection(visit, row),
      rareLinks: [
        await listPollingLinks(visit, row),
        renderWhyCannotDispute(visit, row),
        ...wonTermsOf(tables, row).map((term) => renderWonTermLink(visit, term)),
      ],
      procedures: [
        await renderTakeBackOffer(visit, tables, row, this.commands),
        await renderProposalDisputes(visit, row),
        await renderRoomOutcome(visit, row),
        !awaitsMeeting && !inRoom && (await renderWaysToDecide(visit, row, possible)),
        EnteredBallotsSection({ visit, tables, row }),
        renderReminderOffer(visit, tables, row),
        ShareSection({ visit, message }),
        await renderPollingSections(visit, row, possible),
      ],
    };
    return this.pages.show(visit, {
      title: row.title,
      tab: proposalTabOf(row),
      alone: possible.vote,
      scripts: [...listBallotScripts(row), ...(message ? SHARE_SCRIPTS : [])],
      // Finding the marks searches the log, and only a page of the past shows them.
      marks: visit.isPast ? this.proposalTimelineMarks(visit, row) : [],
      replay: await this.histories.loadReplayControls(visit, row.key),
      main: wasSubmitted ? ProposalPage({ visit, seen }) : IdeaPage({ visit, seen }),
    });
  }

  @Page(':proposal/receipt')
  async receipt(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const tables = await visit.read(protocolStatusView);
    const row = this.requireProposal(visit, tables);
    // No ballot counts in a vote that was taken back or withdrawn. At a table, nobody casts their own.
    if ((row.state === 'withdrawn' && row.frozenAt !== null) || row.atTable)
      return new SeeOther(visit.to(`/proposals/${row.key}`));
    const { person } = visit.viewer;
    const ballot = person === undefined ? undefined : ownBallotOf(tables, row, person, visit);
    const entry =
      person !== undefined && ballot?.castAt
        ? findBallotPosition(this.log, row.key, person, visit.position)
        : undefined;
    const statement =
      entry === undefined || person === undefined
        ? undefined
        : buildReceiptStatement(this.log, visit.community?.community ?? '', entry, person);
    const waiting = listWaitingVotes(visit, tables);
    return this.pages.show(visit, {
      title: visit.words.decisions.receipt.title,
      alone: true,
      main: ReceiptPage({
        visit,
        row,
        ballot,
        statement,
        steps: listUpcomingSteps(visit, row),
        waiting,
        earlyClose: await renderEarlyCloseOffer(visit, row, waiting.length > 0 ? 'secondary' : 'primary'),
      }),
    });
  }

  @Form(':proposal/ballot', 'proposal')
  @ForLinkedPersons()
  vote(@Command(FilledBallot) filled: FilledBallot, @Acting() acting: Acting): Promise<SeeOther> {
    const at = `/proposals/${filled.proposal}`;
    // In a room, people go back to the meeting's page, which has the next ballot or the result.
    const meeting = filled.room && `/sessions/${filled.room}`;
    // Several votes may be open, and the next person on a shared phone must get this one.
    const sameBallot = meeting ? `${meeting}?vote=${filled.proposal}` : at;
    const next = meeting ? meeting + (filled.hall ? `?voted=${filled.proposal}` : '') : `${at}/receipt`;
    return castFromForm(this.forms, toCastBallot(filled), acting, { next, sameBallot });
  }

  @Form(':proposal/comments', 'proposal')
  @ForLinkedPersons()
  comment(@Command(MakeComment) command: MakeComment, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}#comments`);
  }

  @Form(':proposal/submission', 'proposal')
  @ForLinkedPersons()
  submit(@Command(SubmitProposal) command: SubmitProposal, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
  }

  @Form(':proposal/admission', 'proposal')
  @ForLinkedPersons()
  async admit(
    @Command(FilledAdmission) filled: FilledAdmission,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const replacement = filled.item && (await toItemReplacement(visit, filled.item, filled.proposal));
    const admitted = await this.forms.carryOut(toAdmitProposal(filled), acting, pathAfterAdmission(visit, filled));
    if (replacement) {
      // It replaces the whole agenda, which must not lose what was added meanwhile.
      const sequel = {
        ...acting,
        commandId: derivedId(acting.commandId, 'takes its place'),
        ifPosition: visit.position,
      };
      return this.forms.carryOut(replacement, sequel, `/proposals/${filled.proposal}`);
    }
    if (!filled.opensVote) return admitted;
    return this.freeze(filled, visit, { ...acting, commandId: derivedId(acting.commandId, 'opens the vote') });
  }

  @Form(':proposal/freeze', 'proposal')
  @ForLinkedPersons()
  freeze(
    @Command(FilledFreeze) filled: FilledFreeze,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(toFreezeProposal(visit, filled), acting, `/proposals/${filled.proposal}`);
  }

  /**
   * The running count, including delegated votes. Only for members, and only if the vote is in progress and its ballots
   * are neither sealed nor secret.
   */
  private async loadRunningCount(
    visit: Visit,
    tables: GovernanceTables,
    row: Found,
  ): Promise<InterimTally | undefined> {
    if (!isVotingOpen(row) || row.privacy !== 'open' || !maySee(visit.viewer, ['community'])) return undefined;
    return (await this.lookups.countsOf([row], tables, await visit.read(delegationsView), visit.people))(row);
  }

  private async loadAmendments(visit: Visit, tables: GovernanceTables, { key }: Found) {
    const after = visit.query['amendments'];
    const { rows, next } = listAmendments(await visit.read(amendmentsView), tables, this.secrets, key, {
      limit: 20,
      ...(after === undefined ? {} : { after }),
    });
    return { amendments: rows, moreAmendments: next };
  }

  /** The sponsors of the current revision and of earlier ones, while the text waits to be admitted. */
  private async loadSponsors(visit: Visit, { key, state, textRevision }: Found) {
    const isShown = readsCommunity(visit.viewer) && SPONSORABLE.includes(state);
    const all = isShown ? [...(await visit.read(sponsorsView)).sponsor.scan({ proposal: key })] : [];
    return {
      sponsors: all.filter((one) => one.textRevision === textRevision).map((one) => one.sponsor),
      formerSponsors: all.filter((one) => one.textRevision !== textRevision).map((one) => one.sponsor),
    };
  }

  /** @throws NotFound if the proposal does not exist or the reader may not see it */
  private requireProposal(visit: Visit, tables: GovernanceTables): Found {
    return findVisibleProposal(tables, visit.viewer, proposalIdOf(visit)) ?? notFound('proposal', proposalIdOf(visit));
  }

  /** Timeline marks for when the proposal was drafted and when its vote opened and closed. */
  private proposalTimelineMarks(
    {
      words: {
        decisions: { marks },
      },
    }: Visit,
    { draftedAt, opensAt, pollsClosedAt, frozenAt, closesAt }: Found,
  ): Mark[] {
    const markIfKnown = (at: number | null, title: string, time: string | null): Mark[] =>
      at === null || time === null ? [] : [{ at, title, time }];
    const positionAtTime = (time: string | null): number | null =>
      time === null ? null : this.log.positionAt(Date.parse(time));
    return [
      ...markIfKnown(positionAtTime(draftedAt), marks.proposed, draftedAt),
      ...(frozenAt === null ? [] : markIfKnown(positionAtTime(opensAt), marks.opened, opensAt)),
      ...markIfKnown(pollsClosedAt, marks.closed, closesAt),
    ];
  }
}
