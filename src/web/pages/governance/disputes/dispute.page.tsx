// The page of a disputed vote: the complaint, the count, the judges and their ruling.
import type { Page } from '#runtime';
import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { fewestBallotsToChangeOutcome } from '#governance/proposal-state/margin.ts';
import type { Recount } from '#governance/counting/recount.ts';
import {
  listDisputeWordings,
  listUnheardIn,
  type DisputeRow,
  type DisputeShown,
  type DisputeTables,
} from '#governance/disputes/dispute.view.ts';
import { roleRequiredOf } from '#governance/disputes/panel.ts';
import { toldOutcomeOf, type Certificate } from '#governance/proposal-state/certificate.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { CountTable, recountToShow } from '../counting/count.page.tsx';
import { disputePathOf, remedyOutcomeOf, summariseVoteDispute, type DisputeStage } from './dispute.ts';
import { DisputeLayout, JudgesSection, OpinionForm, Voice, VoicesSection } from './layout.tsx';
import { readsCommunity } from '#kernel';

interface Props {
  readonly visit: Visit;
  readonly tables: DisputeTables;
  readonly vote: ProposalRow;
  readonly dispute: DisputeShown;
  readonly stage: DisputeStage;
  /** The log position at which the dispute was opened. */
  readonly opened: number;
  readonly disputed: ProposalRow;
  readonly certificate: Certificate;
  readonly recount: Recount | undefined;
  /** The reader's claim, if it is heard in this dispute. */
  readonly own: DisputeRow | undefined;
  /** Whether the reader could still dispute the vote. */
  readonly mayDispute: boolean;
  /** The claim that opened the dispute, and a page of those that joined it. */
  readonly claims: Page<DisputeRow>;
}

const opinionsOf = ({ opinions }: DisputeShown) =>
  opinions.map(({ arbiter, ...opinion }) => ({ judge: arbiter, ...opinion }));
const ownOpinionOf = ({ visit, dispute }: Props) =>
  opinionsOf(dispute).find(({ judge }) => judge === visit.viewer.person);
const isBeingHeard = ({ visit, stage, dispute }: Props): boolean =>
  !visit.isPast && stage === 'open' && visit.now < dispute.until;
const isReaderOnPanel = ({ visit: { viewer }, dispute }: Props): boolean =>
  dispute.lot?.arbiters.some((one) => one === viewer.person) ?? false;

const isAwaitingAnswers = ({ visit, dispute }: Props): boolean =>
  dispute.answerBy !== null && visit.now < dispute.answerBy && listUnheardIn(dispute).length > 0;

function mayRule(seen: Props): boolean {
  const { person = '', roles } = seen.visit.viewer;
  const panel = seen.dispute.lot;
  const isServing = panel !== null && isReaderOnPanel(seen) && roles.includes(roleRequiredOf(person, panel));
  return isBeingHeard(seen) && isServing && !isAwaitingAnswers(seen);
}

function MainButton(seen: Props) {
  const { visit, vote, dispute, mayDispute } = seen;
  const { disputes: words } = visit.words;
  const { member, person } = visit.viewer;
  if (!member || visit.isPast) return null;
  if (vote.state === 'annulled') return <ButtonLink href="/proposals/new">{words.propose}</ButtonLink>;
  if (!isBeingHeard(seen)) return null;
  if (mayRule(seen)) return <ButtonLink href="#opinion">{words.opinion.go}</ButtonLink>;
  if (listUnheardIn(dispute).some((one) => one === person))
    return <ButtonLink href={`${disputePathOf(dispute)}/answers`}>{words.answer.title}</ButtonLink>;
  if (!mayDispute || isReaderOnPanel(seen)) return null;
  return <ButtonLink href={`/proposals/${vote.key}/dispute?join=${dispute.key}`}>{words.join}</ButtonLink>;
}

function RareActions(seen: Props) {
  const { visit, vote, dispute } = seen;
  const { disputes: words } = visit.words;
  return (
    <More visit={visit}>
      {isBeingHeard(seen) && isReaderOnPanel(seen) && !ownOpinionOf(seen) && (
        <a href={`${disputePathOf(dispute)}/recusal`}>{words.stepAside.title}</a>
      )}
      {readsCommunity(visit.viewer) && <a href={`${visit.to(`/proposals/${vote.key}`)}#comments`}>{words.replies}</a>}
      <CaseFileLink visit={visit} kind="vote" id={vote.key} />
    </More>
  );
}

function Outcome(seen: Props) {
  const { visit, vote, dispute, stage } = seen;
  const { disputes: words } = visit.words;
  if (stage !== 'open')
    return (
      <p class="big">
        {stage === 'upheld' ? words.remedied[remedyOutcomeOf(dispute, seen.certificate)] : words.ended[stage]}
      </p>
    );
  const awaited = visit.say.list(listUnheardIn(dispute).map((one) => visit.name(one)));
  return (
    <>
      <p>
        {words.deadline({ until: visit.formatDeadline(dispute.until) })} {words.stands}{' '}
        {vote.state === 'contestable' && words.waits}
      </p>
      {readsCommunity(visit.viewer) && dispute.answerBy !== null && isAwaitingAnswers(seen) && (
        <p class="wait">{words.judges.wait({ parties: awaited, deadline: visit.formatDeadline(dispute.answerBy) })}</p>
      )}
    </>
  );
}

interface ClaimProps extends Pick<Props, 'visit' | 'tables'> {
  readonly claim: DisputeRow;
  readonly mayCorrect?: boolean;
}

export function Claim({ visit, tables, claim, mayCorrect = false }: ClaimProps) {
  const { key, proposal, by, openedAt, reasons, affected } = claim;
  return (
    <Voice
      visit={visit}
      who={visit.capitalisedName(by)}
      at={openedAt}
      text={visit.open(reasons) ?? null}
      affected={affected}
      wordings={listDisputeWordings(tables, visit, key)}
      correction={mayCorrect && `/proposals/${proposal}/disputes/${key}/correction`}
      isComplaint
    />
  );
}

const mayCorrectTextBy = (seen: Props, author: string): boolean =>
  author === seen.visit.viewer.person && isBeingHeard(seen) && opinionsOf(seen.dispute).length === 0;

/** Somebody who is no member reads only their own complaint. */
function Statements(seen: Props) {
  const { visit, tables, dispute, stage, claims, own } = seen;
  const { disputes: words } = visit.words;
  const member = readsCommunity(visit.viewer);
  if (!member && !own) return <p class="soft">{words.membersOnly}</p>;
  return (
    <VoicesSection
      visit={visit}
      isOpen={stage === 'open'}
      named={member ? dispute.named : []}
      silent={member ? listUnheardIn(dispute) : []}
    >
      <p>
        <b>{words.open.fields.irregularity.options[dispute.irregularity]}.</b> {words.asks[dispute.remedy]}
      </p>
      {(member ? claims.rows : own ? [own] : []).map((claim) => (
        <Claim visit={visit} tables={tables} claim={claim} mayCorrect={mayCorrectTextBy(seen, claim.by)} />
      ))}
      {member ? (
        <>
          <Pager
            visit={visit}
            next={claims.next}
            path={disputePathOf(dispute)}
            param="after"
            label={words.moreClaims}
            class="foot"
          />
          {dispute.answers.map(({ by, statement, at, wordings }) => (
            <Voice
              visit={visit}
              who={visit.capitalisedName(by)}
              at={at}
              text={statement}
              wordings={wordings}
              correction={mayCorrectTextBy(seen, by) && `${disputePathOf(dispute)}/answers/correction`}
            />
          ))}
        </>
      ) : (
        <p class="soft dispute-note">{words.membersOnly}</p>
      )}
    </VoicesSection>
  );
}

function DisputedCount({ visit, vote, dispute, disputed, certificate, recount: found, opened }: Props) {
  const { disputes: words, decisions } = visit.words;
  const recount = recountToShow(certificate, found);
  const least = fewestBallotsToChangeOutcome(certificate);
  const isLatest = vote.round === dispute.round;
  const steps = `/proposals/${vote.key}/recount`;
  return (
    <Section title={words.count}>
      {!isLatest && <p>{words.earlierVote({ round: dispute.round })}</p>}
      <p>
        {isLatest && vote.state === 'annulled' ? words.voided : decisions.outcome[toldOutcomeOf(certificate)]}{' '}
        {least !== undefined && words.margin({ count: least, formatted: visit.say.number(least) })}
      </p>
      <CountTable visit={visit} row={disputed} certificate={certificate} recount={recount} />
      {certificate.hands && <p>{decisions.count.tellersWord}</p>}
      {recount && (
        <p>
          <b>{recount.agrees ? words.agrees : words.differs}</b>
        </p>
      )}
      <p class="foot">
        <a href={isLatest ? visit.to(steps) : `${steps}?asOf=${opened}`}>{decisions.count.title}</a>
      </p>
    </Section>
  );
}

function Judges({ visit, dispute, stage }: Props) {
  const panel = dispute.lot;
  const hasStandIns = panel?.arbiters.some((one) => !panel.candidates.includes(one));
  return (
    <JudgesSection
      visit={visit}
      isOpen={stage === 'open'}
      office={hasStandIns ? 'member' : panel?.office}
      judges={panel?.arbiters ?? []}
      opinions={opinionsOf(dispute)}
      steppedAside={panel?.steppedAside ?? []}
    />
  );
}

export function DisputePage(seen: Props) {
  const { visit, vote, dispute } = seen;
  const { disputes: words } = visit.words;
  const member = readsCommunity(visit.viewer);
  const given = ownOpinionOf(seen);
  return (
    <DisputeLayout
      visit={visit}
      dispute={summariseVoteDispute(visit, dispute, vote, seen.disputed.title)}
      subject={{ href: `/proposals/${vote.key}`, text: words.seeProposal }}
      actions={[MainButton(seen), RareActions(seen)]}
      outcome={Outcome(seen)}
      aside={[member && Judges(seen), DisputedCount(seen)]}
    >
      <Statements {...seen} />
      {member && (
        <OpinionForm
          visit={visit}
          href={disputePathOf(dispute)}
          mayJudge={mayRule(seen)}
          given={given}
          isAlone={dispute.lot?.arbiters.length === 1}
          uphold={words.opinion.uphold[dispute.remedy]}
          hint={words.opinion.hint}
          warning={given && dispute.joinedAt !== null && given.at < dispute.joinedAt && words.opinion.joinedSince}
        />
      )}
    </DisputeLayout>
  );
}
