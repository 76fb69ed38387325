// The page of a dispute about a handover, a lot or a refusal: each side's statements, the judges and the history.
import { isOurPartyInView } from '#community';
import { findPartySpokenFor, listYetToAnswer, judgesOf, type CaseRow, type StatementRow } from '#history/cases';
import { materialInSentence } from '#web/pages/custody/lots/naming.ts';
import type { Span } from '#custody';
import { ChainList } from '#web/pages/custody/custody-chain/custody-timeline.page.tsx';
import { answerDeadline } from '#governance';
import {
  DisputeLayout,
  JudgesSection,
  OpinionForm,
  Voice,
  VoicesSection,
} from '#web/pages/governance/disputes/layout.tsx';
import { msOf } from '#kernel';
import { CaseFileLink } from '#web/kit/case-file-link.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import { recordPath, type HistoryLines } from '../record/histories.ts';
import { LogEntriesByDay } from '../record/history.tsx';
import type { Visit } from '#web/visit.ts';
import { StatementFields, UnrepresentedParties } from './parts.tsx';
import type { Remedy } from './remedy.ts';
import { describeDisputedLoan, describeSubject, summariseCase, type SubjectTables } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly tables: SubjectTables;
  readonly row: CaseRow;
  readonly statements: readonly StatementRow[];
  readonly history: HistoryLines;
  /** The chain of custody of the disputed lot. */
  readonly spans: readonly Span[];
  readonly remedy: Remedy | undefined;
  /** Whoever spoke in or stepped aside from this case, or another about the same subject. */
  readonly leftOut: readonly string[];
  readonly rulesPath: string | undefined;
  readonly mayJudge: boolean;
  readonly maySpeak: boolean;
}

const partiesWithoutStatement = ({ parties, named, heard }: CaseRow): readonly string[] =>
  [...new Set([...parties, ...named])].filter((party) => !heard.includes(party));
const hasSpoken = ({ visit, statements }: Props): boolean => statements.some(({ by }) => by === visit.viewer.person);
const ownSideOf = ({ visit, row }: Props) =>
  findPartySpokenFor(visit.viewer, row.parties, isOurPartyInView(visit.people));
/** Any other member may give a statement, but is not asked for one. */
const isAsked = (props: Props): boolean =>
  ownSideOf(props) !== undefined || [...props.row.named, ...props.row.acted].includes(props.visit.viewer.person ?? '');
const ownOpinionOf = ({ visit, row }: Props) => row.opinions.find(({ judge }) => judge === visit.viewer.person);

function MainButton(props: Props) {
  const { visit, remedy, mayJudge, maySpeak } = props;
  const { disputes: words } = visit.words;
  if (mayJudge) return <ButtonLink href="#opinion">{words.opinion.go}</ButtonLink>;
  if (maySpeak && isAsked(props) && !hasSpoken(props))
    return <ButtonLink href="#your-side">{words.answer.title}</ButtonLink>;
  const main = remedy?.links.find(({ isMain }) => isMain);
  return main && <ButtonLink href={visit.to(main.href)}>{main.text}</ButtonLink>;
}

function RareActions(props: Props) {
  const { visit, row } = props;
  const { cases, disputes } = visit.words;
  const { person = '' } = visit.viewer;
  const isOpen = row.state === 'open' && !visit.isPast;
  return (
    <More visit={visit}>
      {isOpen && judgesOf(row).includes(person) && !ownOpinionOf(props) && (
        <a href={`/cases/${row.key}/recusal`}>{disputes.stepAside.title}</a>
      )}
      {isOpen && row.by === person && <a href={`/cases/${row.key}/withdrawal`}>{cases.withdraw.title}</a>}
      <CaseFileLink visit={visit} kind="case" id={row.key} />
    </More>
  );
}

function NextSteps({ visit, row }: Props) {
  const { cases, disputes } = visit.words;
  const until = visit.formatDeadline(row.until);
  if (row.office !== null && judgesOf(row).length === 0)
    return (
      <p>
        <b>{disputes.judges.nobody}</b> {cases.bench.mediator({ deadline: until })}
      </p>
    );
  const answerBy = answerDeadline(msOf(row.openedAt), row.until);
  const awaited = listYetToAnswer(row, answerBy, visit.now).map((party) => visit.name(party));
  return (
    <>
      <p>
        {disputes.deadline({ until })} {cases.bench.lapses}
      </p>
      {awaited.length > 0 && (
        <p class="wait">
          {disputes.judges.wait({ parties: visit.say.list(awaited), deadline: visit.formatDeadline(answerBy) })}
        </p>
      )}
    </>
  );
}

function RulingSummary(props: Props) {
  const { visit, row, remedy } = props;
  if (row.state === 'open') return <NextSteps {...props} />;
  const main = remedy?.links.find(({ isMain }) => isMain);
  return (
    <>
      <p class="big">{visit.words.cases.outcome[row.state]({ day: visit.say.day(row.closedAt ?? row.until) })}</p>
      {remedy && <p>{remedy.text}</p>}
      {remedy?.caution && <p>{remedy.caution}</p>}
      {remedy?.links
        .filter((link) => link !== main)
        .map(({ href, text }) => (
          <p>
            <a href={visit.to(href)}>{text}</a>
          </p>
        ))}
    </>
  );
}

function Statements({ visit, tables, row, statements }: Props) {
  const formatAuthor = ({ by, party }: StatementRow): string => {
    const name = visit.nameOf(by);
    if (party === null || party === by) return visit.capitalisedName(by);
    return name === undefined
      ? visit.name(party)
      : visit.words.cases.statement.speaksFor({ name, party: visit.name(party) });
  };
  const mayCorrect = ({ by }: StatementRow): boolean =>
    by === visit.viewer.person && row.state === 'open' && row.opinions.length === 0 && !visit.isPast;
  return (
    <VoicesSection visit={visit} isOpen={row.state === 'open'} named={row.named} silent={partiesWithoutStatement(row)}>
      {statements.map((one) => (
        <Voice
          visit={visit}
          who={formatAuthor(one)}
          at={one.at}
          text={one.statement}
          wordings={one.wordings}
          correction={mayCorrect(one) && `/cases/${row.key}/statements/${one.key}/correction`}
          isComplaint={one.by === row.by || (one.party === row.party && !row.named.includes(one.by))}
        >
          {one.evidence.length > 0 && (
            <EvidenceList
              visit={visit}
              files={one.evidence.flatMap((hash) => tables.defence.evidence.get(hash) ?? [])}
              pathOf={({ key }) => `/cases/${row.key}/evidence/${key}`}
              isJudge={row.judges?.includes(visit.viewer.person ?? '')}
              isCredited
            />
          )}
        </Voice>
      ))}
      {row.state === 'open' && <UnrepresentedParties visit={visit} parties={row.parties} />}
    </VoicesSection>
  );
}

/** A refused form is shown again even if the dispute has closed, so that the typed text is not lost. */
function StatementForm(props: Props) {
  const { visit, row, maySpeak } = props;
  const { cases, disputes } = visit.words;
  if (!maySpeak && !visit.refused?.typed.has('statement')) return null;
  const side = ownSideOf(props);
  const title = isAsked(props) ? disputes.answer.title : cases.statement.add;
  return (
    <Section id="your-side" title={hasSpoken(props) ? cases.statement.more : title}>
      <PostForm action={`/cases/${row.key}/statements`}>
        {side !== undefined && side !== visit.viewer.person && (
          <p class="soft">{cases.statement.youSpeakFor({ party: visit.name(side) })}</p>
        )}
        <StatementFields visit={visit} label={cases.statement.label} parties={row.parties} />
        <div class="acts">
          <button class="btn">{cases.statement.submit}</button>
        </div>
      </PostForm>
    </Section>
  );
}

function RulesLink({ visit, tables, row, rulesPath }: Props) {
  if (rulesPath === undefined) return null;
  const material = materialInSentence(visit, tables.custody, row.material);
  return (
    <section>
      <a href={rulesPath}>{visit.words.cases.rulesThen({ material })}</a>
    </section>
  );
}

function SubjectHistory({ visit, history: { about, lines } }: Props) {
  const { record, caseFiles } = visit.words;
  if (lines.length === 0) return null;
  return (
    <section class="fold">
      <details>
        <summary>{caseFiles.headings.record}</summary>
        <LogEntriesByDay visit={visit} lines={lines.toReversed()} />
        <p>
          <a href={visit.to(recordPath({ about }))}>{record.openInRecord}</a>
        </p>
      </details>
    </section>
  );
}

export function CasePage(props: Props) {
  const { visit, tables, row, mayJudge } = props;
  const { cases: words, disputes } = visit.words;
  const { href } = describeSubject(visit, tables, row);
  const dispute = summariseCase(visit, tables, row);
  const loan = describeDisputedLoan(visit, tables, row);
  const unheard = partiesWithoutStatement(row).map((party) => visit.name(party));
  const mayHaveStandIns =
    row.named.length + row.steppedAside.length > 0 ||
    props.leftOut.some((one) => !props.statements.some(({ by }) => by === one));
  return (
    <DisputeLayout
      visit={visit}
      dispute={dispute}
      subject={href === undefined ? undefined : { href, text: words.see[row.about] }}
      actions={[MainButton(props), RareActions(props)]}
      outcome={RulingSummary(props)}
      aside={
        <>
          <JudgesSection
            visit={visit}
            isOpen={row.state === 'open'}
            office={row.office === null ? undefined : mayHaveStandIns ? 'member' : row.office}
            judges={judgesOf(row)}
            opinions={row.opinions}
            steppedAside={row.steppedAside}
          />
          <RulesLink {...props} />
          <SubjectHistory {...props} />
        </>
      }
    >
      {loan !== undefined && (
        <Section title={visit.words.custody.loans.steps.lent}>
          <p>{loan}</p>
        </Section>
      )}
      {props.spans.length > 0 && (
        <Section class="hands" title={visit.words.materials.hands.title}>
          <ChainList visit={visit} spans={props.spans} disputed={row.subject} />
        </Section>
      )}
      <Statements {...props} />
      <StatementForm {...props} />
      <OpinionForm
        visit={visit}
        href={dispute.href}
        mayJudge={mayJudge}
        given={ownOpinionOf(props)}
        isAlone={judgesOf(row).length === 1}
        uphold={disputes.opinion.uphold.material}
        hint={words.opinion.hint}
        warning={unheard.length > 0 && words.opinion.unheard({ parties: visit.say.list(unheard) })}
      />
    </DisputeLayout>
  );
}
