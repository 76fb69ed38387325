// Agreements as they appear in lists.
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import type { AgreementTerms } from '#governance/sessions/minutes/minutes.events.ts';
import { withStanding, type AgreementRow } from '#governance/sessions/minutes/minutes.queries.ts';
import { termsOf } from '#governance/sessions/minutes/minutes.rows.ts';
import type { RecordTables } from '#governance/sessions/records/standing.ts';
import type { SessionTables } from '#governance/sessions/sessions.queries.ts';
import { isAgreed, showAgreement, type AgreementShown } from '#governance/sessions/records/tasks.queries.ts';
import { nameStanding } from '../../council-table/standing.ts';

/** For example: `Oren Voss, by Friday 12 March`. Empty if it names no member and no day. */
export function describeTask(visit: Visit, { who, due }: AgreementTerms): string {
  const { say, words } = visit;
  const day = due && say.date(say.noonOn(due));
  return [who && visit.nameNotingIfLeft(who, visit.capitalisedName(who)), day && words.minutes.due({ day })]
    .filter(Boolean)
    .join(', ');
}

/** What is left to do. A task whose vote has not carried says that instead. */
export const describeState = ({ words }: Visit, row: AgreementShown) =>
  row.state !== 'standing' && isAgreed(row) && words.minutes.states[row.state];

export const AgreementBadge = ({ visit, row }: { readonly visit: Visit; readonly row: AgreementShown }) =>
  describeState(visit, row) && (
    <Badge tone={row.state === 'done' ? 'good' : row.state === 'to-do' ? 'due' : undefined}>
      {describeState(visit, row)}
    </Badge>
  );

/** The day of an agreement's session, and whatever else a reader needs to weigh it. */
export function describeOrigin(visit: Visit, tables: SessionTables, row: AgreementShown): string[] {
  const { say, words } = visit;
  if (row.vote !== null && !isAgreed(row)) return [nameStanding(visit, row.vote), say.day(row.agreedAt)];
  const { enteredAt, changedAt, approvedIn, approvalLacks } = withStanding(tables, row);
  const { agreedOn, enteredOn, changedOn, notApproved, fallsShort, isObjectedTo } = words.minutes;
  return [
    agreedOn({ day: say.day(row.agreedAt) }),
    enteredAt !== null && enteredOn({ day: say.day(enteredAt) }),
    changedAt !== null && changedOn({ day: say.day(changedAt) }),
    approvedIn === null && notApproved,
    approvalLacks.length > 0 && fallsShort,
    tables.objection.count({ agreement: row.key }) > 0 && isObjectedTo,
  ].filter((one) => one !== false);
}

interface ListProps {
  readonly visit: Visit;
  readonly tables: RecordTables;
  readonly rows: readonly AgreementRow[];
}

export const AgreementList = ({ visit, tables, rows }: ListProps) => (
  <List>
    {rows
      .map((one) => showAgreement(tables, one, visit.now))
      .map((row) => (
        <ListItem
          title={row.text}
          href={visit.to(`/agreements/${row.key}`)}
          detail={[describeTask(visit, termsOf(row)), ...describeOrigin(visit, tables.sessions, row)]
            .filter(Boolean)
            .join(' · ')}
        >
          <AgreementBadge visit={visit} row={row} />
        </ListItem>
      ))}
  </List>
);
