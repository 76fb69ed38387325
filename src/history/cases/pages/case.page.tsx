// The page of one case: the outcome and each side's statements, with the subject's history alongside.
import { listYetToAnswer, judgesOf, type CaseRow, type StatementRow } from '../index.ts';
import { answerDeadline, FINDINGS } from '#governance';
import { msOf } from '#kernel';
import { CaseFileLink } from '../../case-files/pages/link.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { Field, ErrorSummary, PostForm, Radios } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { HistoryLines } from '../../record/pages/histories.ts';
import { HistorySection } from '../../record/pages/history.tsx';
import type { Visit } from '#web/visit.ts';
import { StatementFields, UnrepresentedParties } from './parts.tsx';
import type { Remedy } from './remedy.ts';
import { describeSubject, type SubjectTables } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly tables: SubjectTables;
  readonly row: CaseRow;
  readonly statements: readonly StatementRow[];
  readonly history: HistoryLines;
  readonly remedy: Remedy | undefined;
  readonly mayJudge: boolean;
  readonly maySpeak: boolean;
}

const partiesWithoutStatement = ({ parties, named, heard }: CaseRow): readonly string[] =>
  [...new Set([...parties, ...named])].filter((party) => !heard.includes(party));

function JudgesOpinions({ visit, row }: Props) {
  const { opinion } = visit.words.cases;
  return (
    <>
      {row.opinions.map(({ judge, finding, reasons, at }, index) => (
        <article class="said">
          <h3>{opinion.gave[finding]({ judge: visit.nameOf(judge) ?? opinion.unnamed({ number: index + 1 }) })}</h3>
          <p class="soft">{visit.say.dayAndTime(at)}</p>
          <UserText>{reasons}</UserText>
        </article>
      ))}
    </>
  );
}

function CaseOutcomeSection(props: Props) {
  const { visit, row, remedy } = props;
  const { outcome } = visit.words.cases;
  if (row.state === 'open') return null;
  return (
    <Section title={outcome.title}>
      <p class="big">{outcome[row.state]({ day: visit.say.day(row.closedAt ?? row.until) })}</p>
      <JudgesOpinions {...props} />
      {remedy && (
        <div class="remedy">
          <p>{remedy.text}</p>
          <p class="acts">
            {remedy.links.map(({ href, text, isMain }) => (
              <a class={isMain ? 'btn' : undefined} href={visit.to(href)}>
                {text}
              </a>
            ))}
          </p>
        </div>
      )}
    </Section>
  );
}

function StatementsSection({ visit, tables, row, statements }: Props) {
  const { statement: words } = visit.words.cases;
  const formatAuthor = ({ by, party }: StatementRow): string => {
    const name = visit.nameOf(by);
    if (party === null || party === by) return visit.capitalisedName(by);
    return name === undefined ? visit.name(party) : words.speaksFor({ name, party: visit.name(party) });
  };
  return (
    <Section title={words.title}>
      {row.named.length > 0 && <p>{words.names({ names: visit.say.list(row.named.map((one) => visit.name(one))) })}</p>}
      {statements.map((one) => (
        <article class={one.party === row.party ? 'said complains' : 'said'}>
          <h3>{formatAuthor(one)}</h3>
          <p class="soft">{visit.say.dayAndTime(one.at)}</p>
          {one.statement === null ? <p class="soft">{words.erased}</p> : <UserText>{one.statement}</UserText>}
          {one.evidence.length > 0 && (
            <EvidenceList
              visit={visit}
              files={one.evidence.flatMap((hash) => tables.defence.evidence.get(hash) ?? [])}
              pathOf={({ key }) => `/cases/${row.key}/evidence/${key}`}
            />
          )}
        </article>
      ))}
      {partiesWithoutStatement(row).map((party) => (
        <p class="soft">
          {(row.state === 'open' ? words.awaited : words.none)({ party: visit.capitalisedName(party) })}
        </p>
      ))}
      {row.state === 'open' && <UnrepresentedParties visit={visit} parties={row.parties} />}
    </Section>
  );
}

/**
 * Whether the form was submitted and rejected. It is then shown even if the case has closed, so that the typed text is
 * not lost.
 */
const wasFormRejected = ({ refused }: Visit, field: string): boolean => refused?.typed.has(field) ?? false;

function StatementForm({ visit, row, statements, maySpeak }: Props) {
  const { statement: words } = visit.words.cases;
  if (!maySpeak && !wasFormRejected(visit, 'statement')) return null;
  const hasSpoken = statements.some(({ by }) => by === visit.viewer.person);
  return (
    <Section title={hasSpoken ? words.more : words.yours}>
      <PostForm action={`/cases/${row.key}/statements`}>
        <StatementFields visit={visit} label={words.label} />
        <div class="acts">
          <button class="btn">{words.submit}</button>
        </div>
      </PostForm>
    </Section>
  );
}

function OpinionForm({ visit, row, mayJudge }: Props) {
  const { opinion: words } = visit.words.cases;
  if (!mayJudge && !wasFormRejected(visit, 'reasons')) return null;
  const earlier = row.opinions.find(({ judge }) => judge === visit.viewer.person);
  const unheard = partiesWithoutStatement(row).map((party) => visit.name(party));
  return (
    <div class="yours deed">
      <h2>{earlier ? words.change : words.title}</h2>
      {unheard.length > 0 && (
        <p>
          <b>{words.unheard({ parties: visit.say.list(unheard), deadline: visit.formatDeadline(row.until) })}</b>
        </p>
      )}
      <PostForm action={`/cases/${row.key}/opinions`}>
        <Radios
          visit={visit}
          name="finding"
          label={words.finding}
          value={earlier?.finding}
          options={FINDINGS.map((finding) => [finding, words.findings[finding]] as const)}
          required
        />
        <Field
          visit={visit}
          name="reasons"
          label={words.reasons}
          hint={words.hint}
          value={earlier?.reasons}
          rows={4}
          required
        />
        <p class="consequence">{judgesOf(row).length === 1 ? words.alone : words.together}</p>
        <div class="acts">
          <button class="btn">{words.submit}</button>
        </div>
      </PostForm>
    </div>
  );
}

function AwaitedAnswers({ visit, row }: Props) {
  const answerBy = answerDeadline(msOf(row.openedAt), row.until);
  const awaited = listYetToAnswer(row, answerBy, visit.now).map((party) => visit.name(party));
  if (row.state !== 'open' || judgesOf(row).length === 0 || awaited.length === 0) return null;
  return (
    <p class="wait">
      {visit.words.cases.bench.waits({ parties: visit.say.list(awaited), deadline: visit.formatDeadline(answerBy) })}
    </p>
  );
}

function JudgesSection(props: Props) {
  const { visit, row, maySpeak } = props;
  const { bench, statement, withdraw } = visit.words.cases;
  const judges = judgesOf(row);
  const names = judges.flatMap((judge) => visit.nameOf(judge) ?? []);
  const { person = '' } = visit.viewer;
  const { disputes } = visit.words;
  const mayHaveStandIns = row.named.length + row.steppedAside.length > 0;
  if (row.state !== 'open') return null;
  return (
    <Section title={bench.title}>
      {row.office === null ? (
        <p>{bench.drawing}</p>
      ) : judges.length === 0 ? (
        <p>
          <b>{bench.nobody}</b> {bench.mediator({ deadline: visit.formatDeadline(row.until) })}
        </p>
      ) : (
        <>
          {row.office === 'member' || mayHaveStandIns ? (
            <p>
              {names.length > 0 && <b>{visit.say.list(names)}. </b>}
              {disputes.drawn.filled}
            </p>
          ) : (
            <p>{bench.drawn[row.office]({ count: judges.length, names: visit.say.list(names) })}</p>
          )}
          {row.steppedAside.map((one) => (
            <p class="soft">{disputes.steppedAside({ name: visit.capitalisedName(one) })}</p>
          ))}
          <p>{bench.deadline({ deadline: visit.formatDeadline(row.until) })}</p>
        </>
      )}
      <JudgesOpinions {...props} />
      {!visit.isPast && !maySpeak && !judges.includes(person) && <p class="soft">{statement.whoCan}</p>}
      {!visit.isPast && judges.includes(person) && !row.opinions.some(({ judge }) => judge === person) && (
        <p>
          <a href={`/cases/${row.key}/recusal`}>{disputes.stepAside.title}</a>
        </p>
      )}
      {!visit.isPast && row.by === visit.viewer.person && (
        <p>
          <a href={`/cases/${row.key}/withdrawal`}>{withdraw.title}</a>
        </p>
      )}
    </Section>
  );
}

export function CasePage(props: Props) {
  const { visit, tables, row, history } = props;
  const { cases: words } = visit.words;
  const { title, href } = describeSubject(visit, tables, row);
  return (
    <div class="cases">
      <p class="when">
        <a href={visit.to('/cases')}>{words.title}</a>
      </p>
      <h1>
        {title}. <b>{words.states[row.state]}.</b>
      </h1>
      <p class="quote">
        {words.broughtBy({ party: visit.name(row.party), day: visit.say.day(row.openedAt) })}{' '}
        {href && <a href={visit.to(href)}>{words.see[row.about]}</a>}
      </p>
      <ErrorSummary
        visit={visit}
        labels={{
          statement: words.statement.label,
          evidence: words.statement.file,
          finding: words.opinion.finding,
          reasons: words.opinion.reasons,
        }}
      />
      <div class="two">
        <div>
          <CaseOutcomeSection {...props} />
          <StatementsSection {...props} />
          <AwaitedAnswers {...props} />
          <StatementForm {...props} />
          <OpinionForm {...props} />
        </div>
        <div>
          <JudgesSection {...props} />
          <HistorySection visit={visit} history={history} />
          <CaseFileLink visit={visit} kind="case" id={row.key} />
        </div>
      </div>
    </div>
  );
}
