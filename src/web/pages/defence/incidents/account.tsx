// What an incident's page prints as: one account for the police or an insurer, with only the present wordings.
import { PaperFoot, PaperHead } from '#web/pages/governance/sessions/paper.tsx';
import { EvidenceList } from '#web/kit/evidence.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { EvidenceRow, SabotageReport } from '#defence/defence-log';
import { standingOf } from '#defence/incidents';
import { describeReportStatus, Witnesses } from '../sabotage/report.page.tsx';
import { LossesSection } from './losses.tsx';
import { ClosingNote } from './outcome.tsx';
import { incidentTitle } from './subject.ts';
import { listTimeline, type TimelineSources } from './timeline.ts';

interface Props extends TimelineSources {
  readonly reports: readonly SabotageReport[];
  readonly fileOf: (hash: string) => EvidenceRow | undefined;
}

function Facts({ visit, row, alarms }: Props) {
  const { account: words, states } = visit.words.incidents;
  const { say } = visit;
  const [first = row.openedAt] = alarms.map(({ at, tappedAt }) => tappedAt ?? at).toSorted();
  const facts = [
    [words.place, row.location ?? words.noPlace],
    [words.opened, say.moment(first)],
    [words.state, row.closedAt === null ? words.stillOpen : `${states[standingOf(row)]}: ${say.moment(row.closedAt)}`],
    [words.asOf, `${say.moment(visit.now)} (${say.timeZone})`],
  ];
  return (
    <dl class="data">
      {facts.map(([label, value]) => (
        <div>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function Timeline(props: Props) {
  const { words, say } = props.visit;
  return (
    <Section class="long" title={words.incidents.timeline.title}>
      <dl class="data">
        {listTimeline(props).map(({ at, what, said }) => (
          <div>
            <dt>{`${say.dayAndYear(at)}, ${say.time(at)}`}</dt>
            <dd>
              {what} {said && <UserText>{words.people.said({ text: said })}</UserText>}
            </dd>
          </div>
        ))}
      </dl>
    </Section>
  );
}

export function IncidentAccount({ visit: onScreen, ...sources }: Props) {
  const visit = onScreen.withFullDates();
  const { row, notes, reports, fileOf } = sources;
  // The account leaves the community, so it does not depend on who prints it: authors and auditors get no words either.
  const isQuoted = row.agreedAt === null;
  const props = {
    ...sources,
    visit,
    notes: isQuoted ? notes : notes.map((note) => ({ ...note, text: null })),
    outdatedNotes: isQuoted ? sources.outdatedNotes : [],
  };
  const { incidents: words, defence } = visit.words;
  // An earlier moment may show words that have since been withdrawn.
  if (visit.isPast) return <p class="paper incident-account">{words.account.onlyPresent}</p>;
  const hashes = new Set([...notes, ...reports].flatMap(({ evidence }) => evidence));
  const files = [...hashes].flatMap((hash) => fileOf(hash) ?? []);
  return (
    <article class="paper incident-account">
      <PaperHead visit={visit} what={words.account.title} />
      <h2>{incidentTitle(visit, row)}</h2>
      <Facts {...props} />
      {row.state !== 'open' && (
        <Section class="outcome" title={words.outcome.title}>
          <ClosingNote visit={visit} state={row.state} note={row} />
        </Section>
      )}
      <LossesSection {...props} />
      <Timeline {...props} />
      {isQuoted &&
        reports.map((report) => (
          <Section
            title={
              report.isSuspected
                ? `${words.account.report}: ${describeReportStatus(visit, report)}`
                : describeReportStatus(visit, report)
            }
          >
            {report.isSuspected && <p class="soft">{defence.onlyTheDamage}</p>}
            <Witnesses visit={visit} report={report} />
          </Section>
        ))}
      {files.length > 0 && (
        <Section class="long" title={words.account.files}>
          <EvidenceList visit={visit} files={files} isForPrint />
        </Section>
      )}
      <PaperFoot visit={visit} address={`${visit.origin}/incidents/${row.key}`} />
    </article>
  );
}
