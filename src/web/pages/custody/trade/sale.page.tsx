// A sale's page: what went to whom, what it fetched, and what is still to do.
import type { VNode } from 'preact';
import { countedAs } from '#community';
import { InvitationForm } from '#web/pages/community/parties/invitation-form.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge } from '#web/kit/list.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { describeRecordedOnBehalf } from '../recorded-handovers/recorded-on-behalf.ts';
import type { SaleLine } from '#custody/trade/sales.queries.ts';
import { returnedOf } from '#custody/trade/standing.ts';
import { keptOf, sumShortfalls, sumSurpluses } from '#custody/trade/totals.ts';
import { Answers } from './answers.tsx';
import { CancelForm, Cancellation, EnterAgainButton } from './cancellation.tsx';
import { LaterChanges, WaitingCorrection } from './changes.tsx';
import { LinesRefusal } from './line-fields.tsx';
import { amountColumns, isKept, isOnOffer, isSold, priceColumns, SaleTotal, sumAsOffered } from './lines.tsx';
import type { SaleProps } from './sale.ts';
import { MistypedForm } from './mistyped.tsx';
import { WeightsForm } from './weights.tsx';
import { dealOf, describeReturns, formatMoney, formatSaleName, nameLine } from './wording.ts';
import { hasNoAccount } from '#custody';
import { mayInviteRepresentative } from '#web/pages/community/parties/parties.ts';
import { BreachMark } from '../breaches/verdict.tsx';

function SaleHeadline(props: SaleProps) {
  const { visit, custody, sale, to, lines, cancellation, standing } = props;
  const { say, words } = visit;
  const { sale: texts, note } = words.custody.trade;
  const sold = lines.filter(isSold);
  const open = lines.filter(isOnOffer);
  const [first] = [...sold, ...lines];
  const total = standing === 'offered' ? sumAsOffered(open) : props.total;
  const heading = texts.headings[standing === 'sold' ? dealOf(sold.filter(isKept)) : standing];
  const transfer = first && custody.transfer.get(first.key);
  const confirmersOf = ({ key }: SaleLine) => custody.transfer.get(key)?.confirmedBy ?? [];
  const seconds = [...new Set(lines.flatMap(confirmersOf))]
    .filter((person) => open.every((line) => confirmersOf(line).includes(person)))
    .flatMap((person) => visit.nameOf(person) ?? []);
  const returns = describeReturns(visit, custody, lines);
  const detail = [
    first &&
      texts.seller({
        seller: say.list([...new Set(lines.map(({ owner }) => visit.name(owner)))]),
        day: say.day(say.noonOn(first.day)),
      }),
    returns && standing !== 'returned' && `${returns}.`,
    describeRecordedOnBehalf(visit, transfer),
    seconds.length > 0 && words.materials.offered.confirmed({ who: say.list(seconds) }),
  ];
  const actions = (sold.length + open.length > 0 || cancellation) && (
    <>
      <EnterAgainButton {...props} />
      <ButtonLink
        href={visit.to(`/sales/${sale}/note`)}
        variant={open.length > 0 || cancellation ? 'secondary' : 'primary'}
      >
        {note.title}
      </ButtonLink>
    </>
  );
  return (
    <Headline detail={detail.filter(Boolean).join(' ')} actions={actions}>
      <Phrase
        of={heading({
          buyer: visit.name(countedAs(visit.people, to)),
          total: total.length > 0 ? formatMoney(visit, ...total) : undefined,
        })}
      />
    </Headline>
  );
}

function Lines({ visit, lines, cancellation }: SaleProps) {
  const { trade, handovers } = visit.words.custody;
  const differences = [
    ...sumShortfalls(lines).map((sum) => trade.less({ amount: formatExactQuantity(visit, sum) })),
    ...sumSurpluses(lines).map((sum) => trade.more({ amount: formatExactQuantity(visit, sum) })),
  ];
  const states = { ...handovers.overview.outcomes, offered: trade.sale.waiting };
  function renderName({ key, lot, material, state }: SaleLine) {
    const name = nameLine(visit, lines, { lot, material });
    if (state === 'accepted') return <a href={visit.to(`/transfers/${key}/arrival`)}>{name}</a>;
    return (
      <>
        {state === 'offered' || state === 'cancelled' ? <a href={visit.to(`/lots/${lot}`)}>{name}</a> : name}{' '}
        <Badge tone={state === 'offered' ? 'due' : undefined}>{states[state]}</Badge>
      </>
    );
  }
  const formatReturned = ({ returned: amount, unit }: SaleLine) =>
    amount !== '0' && formatExactQuantity(visit, { amount, unit });
  return (
    <section class={cancellation ? 'is-cancelled' : undefined}>
      <FiguresTable
        rows={lines}
        columns={[
          { heading: trade.columns.material, of: renderName },
          ...amountColumns(visit),
          { heading: trade.columns.returned, of: formatReturned },
          { heading: trade.columns.kept, of: (line) => returnedOf(line) && formatExactQuantity(visit, keptOf(line)) },
          ...priceColumns(visit, lines, 'valueKept'),
        ]}
      />
      <SaleTotal visit={visit} lines={lines} of="valueKept" />
      {differences.length > 0 && !cancellation && (
        <p class="quote">{`${trade.difference}: ${visit.say.list(differences)}`}</p>
      )}
    </section>
  );
}

interface Props extends SaleProps {
  readonly refusal: RefusalExplained | undefined;
  readonly parts: readonly VNode[];
  readonly waits: readonly string[];
}

export function SalePage({ refusal, parts, waits, ...props }: Props) {
  const { visit, sale, to, lines, cancellation } = props;
  const buyer = visit.people.party.get(to);
  return (
    <div class="sale">
      <p class="when">{formatSaleName(visit, sale)}</p>
      <SaleHeadline {...props} />
      <LinesRefusal visit={visit} refusal={refusal} lines={lines} />
      <BreachMark {...props} />
      {waits.map((text) => (
        <p class="yours">{text}</p>
      ))}
      <WaitingCorrection {...props} />
      <Cancellation {...props} />
      <Lines {...props} />
      <Answers {...props} />
      <WeightsForm {...props} />
      <MistypedForm {...props} />
      <CancelForm {...props} />
      <LaterChanges {...props} />
      {buyer && !cancellation && hasNoAccount(visit, to) && mayInviteRepresentative(visit, { ...buyer, party: to }) && (
        <section class="fold no-print">
          <details>
            <summary>{visit.words.custody.trade.sale.invite}</summary>
            <InvitationForm visit={visit} party={to} sale={sale} />
          </details>
        </section>
      )}
      {parts}
    </div>
  );
}
