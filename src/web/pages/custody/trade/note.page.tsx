// The delivery note: one sheet for the driver, with or without prices.
import { communityView, countedAs, readCommunity } from '#community';
import { materialCustodyView } from '#custody';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { formatNonBreakingLotNumber } from '../lots/naming.ts';
import { altersFigure, type SaleLine } from '#custody/trade/sales.queries.ts';
import { summariseChange } from './changes.tsx';
import { amountColumns, isCancelled, isOnOffer, isSold, priceColumns, SaleTotal } from './lines.tsx';
import type { SaleProps } from './sale.ts';
import { describeReturns, formatSaleName, materialNameOf, nameLine } from './wording.ts';

export const isOnNote = (line: SaleLine): boolean => isSold(line) || isOnOffer(line) || isCancelled(line);

/** A copy must match the signed note, so it has the names of its day. People's are today's, since they can be erased. */
export async function loadNamesOfNote({ visit, sales, lines }: SaleProps) {
  const then = visit.atPosition(sales.line.get(lines[0]?.key ?? '')?.offeredAt ?? visit.position);
  const people = await then.read(communityView);
  const { material } = await then.read(materialCustodyView);
  const community = readCommunity(people);
  const besideToday = (today: string, former = today): string =>
    former === today ? today : visit.words.custody.trade.note.renamed({ former, today });
  return {
    party(id: string): string {
      const former = id === community?.community ? community.name : people.party.get(id)?.name;
      return besideToday(visit.name(countedAs(visit.people, id)), former);
    },
    material: (code: string): string =>
      besideToday(materialNameOf(visit, { material: code }), material.get(code)?.name),
  };
}

type NoteProps = SaleProps & { readonly names: Awaited<ReturnType<typeof loadNamesOfNote>> };

export function DeliveryNotePage(props: NoteProps) {
  const { visit, custody, sale, to, lines: all, changes, cancellation, names } = props;
  const { say, community } = visit;
  const { note: words, columns } = visit.words.custody.trade;
  const lines = all.filter(isOnNote);
  const showsPrices = visit.query['prices'] === 'yes';
  const listOnce = (texts: readonly string[]) => say.list([...new Set(texts)]);
  const sellers = [...new Set([community?.community ?? '', ...lines.map(({ owner }) => owner)])];
  const facts = [
    [columns.seller, sellers.map(names.party).join(' · ')],
    [columns.buyer, names.party(to)],
    [columns.day, listOnce(lines.map(({ sentOn }) => say.dayAndYear(say.noonOn(sentOn))))],
    [columns.reference, formatNonBreakingLotNumber(sale)],
  ];
  const shownChanges = changes.filter(altersFigure).filter(({ arrived }) => arrived || showsPrices);
  const corrections = shownChanges.map((change) => summariseChange(visit, all, change)).join(' ');
  const returns = describeReturns(visit, custody, lines);
  const remarks = [
    lines.some(isOnOffer) && words.waits,
    shownChanges.length > 0 && words.corrected,
    returns && `${returns}.`,
  ];
  const detail = cancellation
    ? words.cancelledOn({ day: say.dayAndYear(cancellation.at) })
    : remarks.filter(Boolean).join(' ');
  const actions = (
    <>
      <PrintButton text={words.print} isMain />
      {lines.some(({ price }) => price) && (
        <ButtonLink variant="secondary" href={visit.to(`/sales/${sale}/note${showsPrices ? '' : '?prices=yes'}`)}>
          {showsPrices ? words.hidePrices : words.showPrices}
        </ButtonLink>
      )}
    </>
  );
  return (
    <div class="sale delivery-note">
      <p class="when no-print">
        <a href={visit.to(`/sales/${sale}`)}>{formatSaleName(visit, sale)}</a>
      </p>
      <Headline actions={actions} detail={detail}>
        <b>{cancellation ? words.cancelled : words.title}</b>
      </Headline>
      <section class={cancellation ? 'is-cancelled' : undefined}>
        <dl>
          {facts.map(([name, text]) => (
            <div>
              <dt>{name}</dt>
              <dd>{text}</dd>
            </div>
          ))}
        </dl>
        <FiguresTable
          rows={lines}
          columns={[
            { heading: columns.material, of: (line) => nameLine(visit, lines, line, names.material(line.material)) },
            {
              heading: visit.words.spreadsheets.headings.wasteCode,
              of: ({ material }) => custody.material.get(material)?.wasteCode,
            },
            ...amountColumns(visit),
            ...(showsPrices ? priceColumns(visit, lines, 'value') : []),
          ]}
        />
        {showsPrices && <SaleTotal visit={visit} lines={lines} of="value" />}
        {corrections && <p class="note-changes">{corrections}</p>}
        {!cancellation && (
          <div class="sign-here">
            <span>{words.handedOver}</span>
            <span>{words.received}</span>
          </div>
        )}
      </section>
    </div>
  );
}
