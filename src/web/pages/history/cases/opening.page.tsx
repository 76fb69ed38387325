// The form that opens a case. It says in advance who would judge, or that nobody can.
import type { NamedSubject } from '#history/cases';
import type { CaseOutlook } from './outlook.service.ts';
import { NamingField } from '#web/pages/governance/disputes/naming.tsx';
import { defined, type Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { StatementFields } from './parts.tsx';
import type { SubjectLink } from './subject.ts';

interface Props {
  readonly visit: Visit;
  readonly named: NamedSubject;
  readonly subject: SubjectLink;
  readonly outlook: CaseOutlook;
  /** The members whom the reader can name. */
  readonly people: readonly Named[];
  /** Why the reader cannot open a case. */
  readonly obstacle: Rejection | undefined;
}

function WhoWouldJudgeNote({ visit, outlook: { office, judges, until } }: Props) {
  const { opening, bench } = visit.words.cases;
  if (judges > 0) return <p>{opening.judges[office]({ count: judges, day: visit.say.end.day(until) })}</p>;
  return (
    <div class="wrong">
      <p>
        <b>{visit.words.disputes.judges.nobody}</b> {opening.anyway}
      </p>
      <p>
        {visit.viewer.member ? (
          <a href="/proposals/new?kind=grant-role&role=arbiter">{bench.elect}</a>
        ) : (
          bench.askToElect
        )}
      </p>
    </div>
  );
}

function Naming({ visit, people, outlook: { firstNames } }: Props) {
  const { opening } = visit.words.cases;
  if (!firstNames) return <NamingField visit={visit} people={people} />;
  if (!visit.viewer.member) return null;
  const names = visit.say.list(firstNames.map((one) => visit.name(one)));
  return <p>{firstNames.length === 0 ? opening.keptNoNames : opening.keptNames({ names })}</p>;
}

export function OpenCasePage(props: Props) {
  const { visit, named, subject, obstacle } = props;
  const { opening: words, statement, seeCase } = visit.words.cases;
  const back = subject.href ?? '/cases';
  const pending = (obstacle ?? visit.refused?.rejection)?.details['case'];
  return (
    <div class="slim">
      <p class="when">
        <a href={back}>{subject.title}</a>
      </p>
      <Headline>
        <b>{words.title}</b>
      </Headline>
      {obstacle && <p class="big">{refusalText(visit, obstacle)}</p>}
      <ErrorSummary
        visit={visit}
        labels={{ statement: words.complaint, evidence: statement.file, named: visit.words.disputes.naming.label }}
      />
      {pending !== undefined && (
        <p class="acts">
          <ButtonLink href={`/cases/${pending}`}>{seeCase}</ButtonLink>
        </p>
      )}
      {!obstacle && (
        <PostForm action="/cases" class="case-opening">
          <WhoWouldJudgeNote {...props} />
          {Object.entries(defined(named)).map(([name, id]) => (
            <input type="hidden" name={name} value={id} />
          ))}
          <StatementFields visit={visit} label={words.complaint} parties={props.outlook.parties} />
          <Naming {...props} />
          <p class="consequence">{words.consequence}</p>
          <div class="acts">
            <button class="btn">{words.submit}</button>
            <a href={back}>{visit.words.form.cancel}</a>
          </div>
        </PostForm>
      )}
    </div>
  );
}
