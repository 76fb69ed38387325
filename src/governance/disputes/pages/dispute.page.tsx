// A dispute's page: the complaint, the disputed count, the arbiters and their ruling.
import {
  FINDINGS,
  fewestBallotsToChangeOutcome,
  listUnheardIn,
  roleRequiredOf,
  type Certificate,
  type DisputeRow,
  type DisputeShown,
  type Irregularity,
  type Opinion,
  type Panel,
  type ProposalRow,
  type Recount,
  type Remedy,
} from '#governance';
import type { Page } from '#runtime';
import { CaseFileLink } from '#history/case-files/pages/link.tsx';
import { CountTable } from '../../voting/pages/count.page.tsx';
import { disputableUntil } from '../../proposals/pages/state.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm, Radios } from '#web/kit/form.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { HistoryLines } from '#history/record/pages/histories.ts';
import { HistorySection } from '#history/record/pages/history.tsx';
import type { Visit } from '#web/visit.ts';
import { disputePathOf, remedyOutcomeOf, type DisputeStage } from './dispute.ts';

interface DisputePageProps {
  readonly visit: Visit;
  readonly vote: ProposalRow;
  readonly dispute: DisputeShown;
  readonly stage: DisputeStage;
  /** The log position at which the dispute was opened. */
  readonly opened: number;
  readonly disputed: ProposalRow;
  readonly recount: Recount | undefined;
  /** The reader's claim on the same vote, which may belong to another dispute. */
  readonly own: DisputeRow | undefined;
  readonly joined: Page<DisputeRow>;
  readonly history: HistoryLines;
}

const drawnPanelOf = ({ lot }: DisputeShown) => lot as Panel | null;
const opinionsOf = ({ opinions }: DisputeShown) => opinions as readonly Opinion[];
const isBeingHeard = ({ visit, stage, dispute }: DisputePageProps): boolean =>
  !visit.isPast && stage === 'open' && visit.now < dispute.until;
const isReaderOnPanel = ({ visit: { viewer }, dispute }: DisputePageProps): boolean =>
  drawnPanelOf(dispute)?.arbiters.some((one) => one === viewer.person) ?? false;

const isAwaitingAnswers = ({ visit, dispute }: DisputePageProps): boolean =>
  dispute.answerBy !== null && visit.now < dispute.answerBy && listUnheardIn(dispute).length > 0;

function mayRule(seen: DisputePageProps): boolean {
  const { person = '', roles } = seen.visit.viewer;
  const panel = drawnPanelOf(seen.dispute);
  const isServing = panel !== null && isReaderOnPanel(seen) && roles.includes(roleRequiredOf(person, panel));
  return isBeingHeard(seen) && isServing && !isAwaitingAnswers(seen);
}

function DisputeStatus({ visit, vote, dispute, disputed, stage }: DisputePageProps) {
  const { disputes: words } = visit.words;
  const next =
    stage === 'upheld'
      ? words.remedied[remedyOutcomeOf(dispute, disputed.certificate as Certificate)]
      : words.stage[stage].next;
  return (
    <>
      <h1>
        <b>{words.stage[stage].heading}</b>
      </h1>
      <p class="big">
        {stage === 'open' && `${words.deadline({ until: visit.formatDeadline(dispute.until) })} `}
        {next}
      </p>
      {stage === 'open' && vote.state === 'contestable' && <p>{words.waits}</p>}
      {vote.state === 'annulled' && visit.viewer.member && !visit.isPast && (
        <p>
          {words.again} <a href="/proposals/new">{words.propose}</a>
        </p>
      )}
    </>
  );
}

type ClaimSummary = Pick<DisputeShown, 'by' | 'openedAt' | 'affected' | 'reasons'>;

export const decryptClaim = (visit: Visit, claim: DisputeRow): ClaimSummary => ({
  ...claim,
  reasons: visit.open(claim.reasons) ?? null,
});

export function ClaimEntry({ visit, claim }: { readonly visit: Visit; readonly claim: ClaimSummary }) {
  const { words, say } = visit;
  return (
    <div class="dispute-voice">
      <p>
        <b>{visit.capitalisedName(claim.by)}</b> <span class="soft">{say.dayAndTime(claim.openedAt)}</span>
      </p>
      <UserText>{claim.reasons ?? words.disputes.erased}</UserText>
      <p class="soft">{words.disputes.affected({ count: claim.affected, formatted: say.number(claim.affected) })}</p>
    </div>
  );
}

function ComplaintSection(seen: DisputePageProps) {
  const { visit, vote, dispute, joined, own } = seen;
  const { disputes: words } = visit.words;
  const { member } = visit.viewer;
  const mine = own && disputePathOf(own) === disputePathOf(dispute) ? own : undefined;
  if (!member && !mine) return null;
  const decrypt = (claim: DisputeRow) => decryptClaim(visit, claim);
  const claims = member ? [dispute, ...joined.rows.map(decrypt)] : mine ? [decrypt(mine)] : [];
  const mayJoin = isBeingHeard(seen) && !own && !isReaderOnPanel(seen) && disputableUntil(visit, vote) !== null;
  return (
    <Section title={words.complaint}>
      <p class="big">
        {words.open.fields.irregularity.options[dispute.irregularity as Irregularity]}.{' '}
        {words.asks[dispute.remedy as Remedy]}
      </p>
      {claims.map((claim) => (
        <ClaimEntry visit={visit} claim={claim} />
      ))}
      <p class="foot">
        {member && (
          <Pager
            visit={visit}
            next={joined.next}
            path={disputePathOf(dispute)}
            param="after"
            label={words.moreClaims}
            inline
          />
        )}
        {mine && isBeingHeard(seen) && opinionsOf(dispute).length === 0 && (
          <ButtonLink variant="secondary" href={`/proposals/${vote.key}/disputes/${mine.key}/correction`}>
            {words.correct.title}
          </ButtonLink>
        )}
        {mayJoin && (
          <ButtonLink variant="secondary" href={`/proposals/${vote.key}/dispute?join=${dispute.key}`}>
            {words.join}
          </ButtonLink>
        )}
        {member && (
          <a href={`${visit.to(`/proposals/${vote.key}`)}#comments`}>
            {isBeingHeard(seen) && !mine && !isReaderOnPanel(seen) ? words.reply : words.replies}
          </a>
        )}
      </p>
    </Section>
  );
}

function AnswersSection(seen: DisputePageProps) {
  const { visit, dispute } = seen;
  const { disputes: words, cases } = visit.words;
  const unheard = listUnheardIn(dispute);
  if (dispute.answerBy === null) return null;
  return (
    <Section title={words.answers}>
      {dispute.answers.map(({ by, statement, at }) => (
        <div class="dispute-voice">
          <p>
            <b>{visit.capitalisedName(by)}</b> <span class="soft">{visit.say.dayAndTime(at)}</span>
          </p>
          <UserText>{statement ?? words.erased}</UserText>
        </div>
      ))}
      {unheard.map((person) => (
        <p class="soft">
          {cases.statement[seen.stage === 'open' ? 'awaited' : 'none']({ party: visit.capitalisedName(person) })}
        </p>
      ))}
      {isBeingHeard(seen) && isAwaitingAnswers(seen) && (
        <p class="wait">{words.awaitsAnswers({ deadline: visit.formatDeadline(dispute.answerBy) })}</p>
      )}
      {isBeingHeard(seen) && unheard.some((one) => one === visit.viewer.person) && (
        <div class="acts">
          <ButtonLink href={`${disputePathOf(dispute)}/answers`}>{words.answer.title}</ButtonLink>
        </div>
      )}
    </Section>
  );
}

function DisputedCount({ visit, vote, dispute, disputed, recount, opened }: DisputePageProps) {
  const { disputes: words, decisions } = visit.words;
  const certificate = disputed.certificate as Certificate;
  const least = fewestBallotsToChangeOutcome(certificate);
  const isLatest = vote.round === dispute.round;
  const steps = `/proposals/${vote.key}/recount`;
  return (
    <Section title={words.count}>
      {!isLatest && <p>{words.earlierVote({ round: dispute.round })}</p>}
      <p>
        {isLatest && vote.state === 'annulled' ? words.voided : decisions.outcome[certificate.outcome]}{' '}
        {least !== undefined && words.margin({ count: least, formatted: visit.say.number(least) })}
      </p>
      <CountTable visit={visit} row={disputed} certificate={certificate} recount={recount} />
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

function describeDraw({ words: { disputes } }: Visit, panel: Panel): string {
  const { office, candidates, arbiters } = panel;
  return office === 'member' || arbiters.some((one) => !candidates.includes(one))
    ? disputes.drawn.filled
    : disputes.drawn[office]({ count: arbiters.length, total: candidates.length });
}

function ArbitersSection(seen: DisputePageProps) {
  const { visit, dispute, stage } = seen;
  const hasJudged = opinionsOf(dispute).some(({ arbiter }) => arbiter === visit.viewer.person);
  const { disputes: words } = visit.words;
  const panel = drawnPanelOf(dispute);
  if (panel?.arbiters.length === 0) return null;
  return (
    <Section title={words.arbiters}>
      <p>{panel ? describeDraw(visit, panel) : words.drawing}</p>
      {panel?.arbiters.map((arbiter) => {
        const opinion = opinionsOf(dispute).find((one) => one.arbiter === arbiter);
        const silent = stage === 'open' ? words.noOpinionYet : words.noOpinion;
        return (
          <div class="dispute-voice">
            <p>
              <b>{visit.capitalisedName(arbiter)}</b> {opinion ? words.finds[opinion.finding] : silent}
            </p>
            {opinion && <UserText>{opinion.reasons}</UserText>}
            {opinion && <p class="soft">{visit.say.dayAndTime(opinion.at)}</p>}
          </div>
        );
      })}
      {panel?.steppedAside.map((person) => (
        <p class="soft">{words.steppedAside({ name: visit.capitalisedName(person) })}</p>
      ))}
      {isBeingHeard(seen) && isReaderOnPanel(seen) && !hasJudged && (
        <p class="foot">
          <a href={`${disputePathOf(dispute)}/recusal`}>{words.stepAside.title}</a>
        </p>
      )}
    </Section>
  );
}

function OpinionForm({ visit, dispute }: DisputePageProps) {
  const { opinion: words } = visit.words.disputes;
  const given = opinionsOf(dispute).find(({ arbiter }) => arbiter === visit.viewer.person);
  const isOutdated = given && dispute.joinedAt !== null && given.at < dispute.joinedAt;
  return (
    <Section id="opinion" title={given ? words.change : words.title}>
      {isOutdated && <p class="wait">{words.joinedSince}</p>}
      <PostForm action={`${disputePathOf(dispute)}/opinions`}>
        <Radios
          visit={visit}
          name="finding"
          label={words.finding}
          value={given?.finding}
          options={FINDINGS.map((one) => [
            one,
            one === 'upheld' ? words.uphold[dispute.remedy as Remedy] : words.reject,
          ])}
          required
        />
        <Field
          visit={visit}
          name="reasons"
          label={words.reasons}
          hint={words.hint}
          value={given?.reasons}
          rows={5}
          required
        />
        <p class="consequence">{words.consequence}</p>
        <div class="acts">
          <button class="btn">{words.submit}</button>
        </div>
      </PostForm>
    </Section>
  );
}

export function DisputePage(seen: DisputePageProps) {
  const { visit, vote } = seen;
  const { disputes: words } = visit.words;
  const { member } = visit.viewer;
  return (
    <>
      <p class="when">
        <a href={visit.to(`/proposals/${vote.key}`)}>{vote.title}</a>
      </p>
      <DisputeStatus {...seen} />
      {!member && <p class="soft">{words.membersOnly}</p>}
      <ErrorSummary visit={visit} labels={{ finding: words.opinion.finding, reasons: words.opinion.reasons }} />
      {mayRule(seen) && (
        <p class="wait">
          <a href="#opinion">{words.opinion.drawn}</a>
        </p>
      )}
      <div class="two">
        <div>
          <ComplaintSection {...seen} />
          {member && <AnswersSection {...seen} />}
          <DisputedCount {...seen} />
        </div>
        <div>
          {member && <ArbitersSection {...seen} />}
          {/* If the server refused the arbiter's opinion, show the form again even after the ruling, so that their text is not lost. */}
          {(mayRule(seen) || (member && visit.refused)) && <OpinionForm {...seen} />}
          <CaseFileLink visit={visit} kind="vote" id={vote.key} />
        </div>
      </div>
      <HistorySection visit={visit} history={seen.history} />
    </>
  );
}
