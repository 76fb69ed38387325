// An agreement's page, the list of all agreements, and the latest of them under Decided.
import { seesAllDecisions } from '#kernel';
import type { Page } from '#runtime';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import {
  findVisibleAgreement,
  listAgreements,
  writtenOf,
  type AgreementRow,
} from '#governance/sessions/minutes/minutes.queries.ts';
import { termsOf } from '#governance/sessions/minutes/minutes.rows.ts';
import { describeChange, describeObjections } from '#governance/sessions/paper/outcomes.ts';
import { mayWriteMinutes } from '#governance/sessions/possible.ts';
import type { RecordTables } from '#governance/sessions/records/standing.ts';
import { isAgreed, showAgreement, type AgreementShown } from '#governance/sessions/records/tasks.queries.ts';
import { nameStanding, readRecordTables } from '../../council-table/standing.ts';
import { AgreementBadge, AgreementList, describeState, describeTask } from './agreed.tsx';
import { ApprovalStatus, mayTick } from './approval.tsx';
import { Lines, voiceOf } from './lines.tsx';

const MAX_UNDER_DECIDED = 5;

interface Props {
  readonly visit: Visit;
  readonly tables: RecordTables;
}

/** What the agreement replaces, or what replaced it. */
function Replacement({ visit, tables, row }: Props & { readonly row: AgreementRow }) {
  const words = visit.words.minutes.replacing;
  const isApproved = tables.sessions.minutes.require(row.session).state === 'approved';
  const related = [
    [words.replacedBy, row.replacedBy],
    [isApproved ? words.replaces : words.willReplace, row.replaces],
  ] as const;
  return related.map(([title, id]) => {
    const other = id === null ? undefined : findVisibleAgreement(tables.sessions, visit.viewer, id);
    return (
      other && (
        <Section title={title}>
          <AgreementList visit={visit} tables={tables} rows={[other]} />
        </Section>
      )
    );
  });
}

function AgreementActions({ visit, tables: { sessions: tables }, row }: Props & { readonly row: AgreementShown }) {
  const { viewer, community } = visit;
  const words = visit.words.minutes;
  const { key, session, state } = row;
  const at = `/sessions/${session}/agreements/${key}`;
  const mayCorrect = community && mayWriteMinutes(tables, viewer, community.rules, tables.session.require(session));
  const tick = (done: boolean) => ({ action: `/agreements/${key}/done`, values: { 'done:boolean': String(done) } });
  return (
    <>
      {state === 'to-do' && mayTick(visit, row) && <ActionButton {...tick(true)}>{words.tick}</ActionButton>}
      {state === 'standing' && <ProtocolLink visit={visit} row={row} />}
      {mayCorrect && (
        <ButtonLink variant="secondary" href={`${at}/correction`}>
          {words.correct.title}
        </ButtonLink>
      )}
      <ButtonLink variant="secondary" href={`/sessions/${session}/objections?agreement=${key}`}>
        {words.object.act}
      </ButtonLink>
      <More visit={visit}>
        {state === 'done' && mayTick(visit, row) && (
          <ActionButton {...tick(false)} variant="link">
            {words.untick}
          </ActionButton>
        )}
        {mayCorrect && <a href={`${at}/removal`}>{words.strike.submit}</a>}
      </More>
    </>
  );
}

/** Only a vote makes a protocol, so this opens a proposal with the agreement's words. */
const ProtocolLink = ({ visit, row }: { readonly visit: Visit; readonly row: AgreementRow }) => (
  <ButtonLink variant="secondary" class="no-print" href={`/proposals/new?kind=adopt-protocol&agreement=${row.key}`}>
    {visit.words.minutes.toProtocol}
  </ButtonLink>
);

export function AgreementPage({ visit, tables, agreement }: Props & { readonly agreement: AgreementRow }) {
  const row = showAgreement(tables, agreement, visit.now);
  const { say } = visit;
  const words = visit.words.minutes;
  const session = tables.sessions.session.require(row.session);
  const [first, rest] =
    row.vote === null || isAgreed(row)
      ? words.headline({ day: say.day(row.agreedAt) })
      : [`${nameStanding(visit, row.vote)}:`];
  const voice = voiceOf(visit);
  const { text, objections } = writtenOf(tables.sessions, visit.viewer, row.session);
  // A change would name whoever was to do it.
  const changes = isAgreed(row) ? text.changes.filter(({ subject }) => subject === row.key) : [];
  const marks = [
    ...changes.map((one) => describeChange(voice, text, one, true)),
    ...describeObjections(
      voice,
      objections.filter(({ agreement }) => agreement === row.key),
    ),
  ];
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to(`/sessions/${session.key}/minutes`)}>{session.title}</a>
      </p>
      <Headline>
        <b>{first}</b> {rest}
      </Headline>
      <ErrorSummary visit={visit} />
      <UserText class="big">{row.text}</UserText>
      {describeState(visit, row) && (
        <p>
          {describeTask(visit, termsOf(row))} <AgreementBadge visit={visit} row={row} />
        </p>
      )}
      <Lines visit={visit} session={row.session} lines={marks} />
      {visit.viewer.member && !visit.isPast && (
        <div class="acts">
          <AgreementActions visit={visit} tables={tables} row={row} />
        </div>
      )}
      <section class="lead">
        <p>{row.decision === null ? words.notEnforced : words.ofVote}</p>
        {text.entered && (
          <p>{words.enteredBy({ day: say.dayAndYear(text.entered.time), name: visit.name(text.entered.by) })}</p>
        )}
        <ApprovalStatus visit={visit} tables={tables.sessions} session={session.key} />
      </section>
      <Replacement visit={visit} tables={tables} row={row} />
    </div>
  );
}

export function AgreementsPage({ visit, tables, page }: Props & { readonly page: Page<AgreementRow> }) {
  const { all } = visit.words.minutes;
  const hasAny = page.rows.length > 0;
  const [first, rest] = hasAny ? all.headline : all.none;
  return (
    <>
      <Headline detail={all.means}>
        {first} <b>{rest}</b>
      </Headline>
      {hasAny && (
        <section>
          <AgreementList visit={visit} tables={tables} rows={page.rows} />
        </section>
      )}
      <Pager
        visit={visit}
        next={page.next}
        query={{ state: visit.query['state'] }}
        param="after"
        label={visit.words.sessions.older}
        button
      />
    </>
  );
}

/** The latest agreements, for the first page of Decided. */
export async function renderLatestAgreements(visit: Visit) {
  if (!seesAllDecisions(visit.viewer) || visit.query['after'] !== undefined) return undefined;
  const tables = await readRecordTables(visit);
  const { rows: latest, next } = listAgreements(tables.sessions, visit.viewer, { limit: MAX_UNDER_DECIDED });
  const rows = latest.filter((row) => isAgreed(showAgreement(tables, row, visit.now)));
  const { all } = visit.words.minutes;
  return (
    (rows.length > 0 || next !== undefined) && (
      <Section title={all.title}>
        <p class="soft">{all.means}</p>
        <AgreementList visit={visit} tables={tables} rows={rows} />
        {next !== undefined && (
          <p class="foot">
            <a href={visit.to('/agreements')}>{all.link}</a>
          </p>
        )}
      </Section>
    )
  );
}
