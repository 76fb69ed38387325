// A settlement of a debt, and the list of them on a payday or its preview.
import type { SettlementRow } from '#custody/paydays/debts/settlements.view.ts';
import { listAskedToConfirm, mayConfirm, mayWithdraw } from '#custody/paydays/debts/who-may.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { formatNames } from '#web/kit/members.ts';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { describeSettlement, describeShortfall, holdersIn } from './wording.ts';

const TONES = { waiting: 'due', confirmed: 'good', settled: 'good', withdrawn: undefined, fallen: undefined } as const;

interface Props {
  readonly visit: Visit;
  readonly row: SettlementRow;
}

const State = ({ visit, row: { state } }: Props) => (
  <Badge tone={TONES[state]}>{visit.words.custody.paydays.debts.states[state]}</Badge>
);

function sayWhoConfirms({ visit, row }: Props): string | undefined {
  const asked = row.state === 'waiting' ? listAskedToConfirm(row, holdersIn(visit)) : [];
  if (asked.length === 0) return undefined;
  return visit.words.custody.paydays.debts.waitsFor({ names: formatNames(visit, asked, 'disjunction') });
}

export function Settlements({ visit, rows }: { readonly visit: Visit; readonly rows: readonly SettlementRow[] }) {
  const words = visit.words.custody.paydays.debts;
  if (rows.length === 0) return null;
  return (
    <section class="payday-settlements">
      <h2>{words.title}</h2>
      <List>
        {rows.map((row) => (
          <ListItem
            href={visit.to(`/debt-settlements/${row.key}`)}
            title={describeSettlement(visit, row)}
            detail={
              <>
                {row.state === 'fallen'
                  ? words.fell
                  : (sayWhoConfirms({ visit, row }) ?? describeShortfall(visit, row))}{' '}
                <State visit={visit} row={row} />
              </>
            }
          />
        ))}
      </List>
      {rows.some(({ state }) => state === 'waiting') && <p class="wait">{words.holdsUp}</p>}
    </section>
  );
}

function Answers({ visit, row }: Props) {
  const words = visit.words.custody.paydays.debts;
  const { person } = visit.viewer;
  const isWaiting = row.state === 'waiting';
  if (person === undefined || visit.isPast || !(isWaiting || row.state === 'confirmed')) return null;
  const path = `/debt-settlements/${row.key}`;
  return (
    <div class="acts no-print">
      {isWaiting && mayConfirm(person, row, holdersIn(visit)) && (
        <ActionButton action={`${path}/confirmation`}>{words.confirm}</ActionButton>
      )}
      {mayWithdraw(person, row, holdersIn(visit)) && (
        <ActionButton action={`${path}/withdrawal`} variant="secondary">
          {isWaiting && person !== row.by ? words.decline : words.withdraw}
        </ActionButton>
      )}
    </div>
  );
}

export function SettlementPage({ paydayName, ...props }: Props & { readonly paydayName: string }) {
  const { visit, row } = props;
  const words = visit.words.custody.paydays.debts;
  const { by, at, confirmedBy, withdrawnBy, state } = row;
  const history = [
    words.enteredBy({ name: visit.name(by), day: visit.say.dayAndYear(at) }),
    confirmedBy && confirmedBy !== by && words.confirmedBy({ name: visit.name(confirmedBy) }),
    withdrawnBy && words.withdrawnBy({ name: visit.name(withdrawnBy) }),
  ];
  const outlook = {
    waiting: sayWhoConfirms(props),
    confirmed: words.countsNext,
    withdrawn: undefined,
    settled: describeShortfall(visit, row),
    fallen: words.fell,
  }[state];
  const reason = visit.open(row.reason);
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to(`/paydays/${row.payday ?? 'next'}`)}>{paydayName}</a>
      </p>
      <Headline detail={history.filter(Boolean).join(' ')}>{describeSettlement(visit, row)}</Headline>
      <ErrorSummary visit={visit} />
      {reason && <UserText class="quote">{reason}</UserText>}
      <p>
        <State {...props} /> {outlook}
      </p>
      <Answers {...props} />
    </div>
  );
}
