// Explains why a correction was rejected, and links to each later action that blocks it, and to what would help.
import { findLotUnchecked, listTransfers, type TransferRow } from '#custody';
import type { Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { changePath } from '../heaps/change.form.ts';
import { formatLotName } from '../lots/naming.ts';
import { isSale } from '../recorded-handovers/handover-options.ts';
import { salesToCheckOn } from '../trade/reached-sales.tsx';
import type { BlockingAct } from '#custody/corrections/correction-effects.ts';
import { entryPath, type CorrectionPageProps } from './corrections.ts';

/** The details of the rejection `CorrectionBlocked`. */
interface Blocked {
  readonly acts?: readonly BlockingAct[];
  /** Set, like `heap`, if too little is left. */
  readonly missing?: Quantity;
  readonly heap?: string;
}

function blockingActPathOf({ act, lot, position, quantity, partOf }: BlockingAct): string {
  if (partOf?.kind === 'run') return `/runs/${partOf.id}`;
  const isEntry = quantity && !partOf && act !== 'split';
  return isEntry ? entryPath({ lot, entry: position }) : `/lots/${lot}`;
}

function findSaleOfPart({ visit, custody }: CorrectionPageProps, { act, lot }: BlockingAct): TransferRow | undefined {
  const [latest] = act === 'split' ? listTransfers(custody, visit.viewer, { lot, limit: 1 }).rows : [];
  return latest?.state === 'accepted' && isSale(visit, latest) ? latest : undefined;
}

function BlockingActs({ acts, ...props }: CorrectionPageProps & { readonly acts: readonly BlockingAct[] }) {
  const { visit } = props;
  const words = visit.words.custody.corrections;
  return acts.length === 0 ? null : (
    <ul class="news in-the-way">
      {acts.map((act) => {
        const sale = findSaleOfPart(props, act);
        return (
          <li>
            <a href={blockingActPathOf(act)}>
              {sale ? words.short.soldTo({ buyer: visit.name(sale.to) }) : words.kinds[act.act]}
              {act.quantity && `: ${formatExactQuantity(visit, act.quantity)}`}
            </a>
            <span>
              {visit.name(act.by)}, {visit.formatDayAndTime(act.at)}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

export const FindLink = ({ visit, heap, missing }: { readonly visit: Visit } & Required<Omit<Blocked, 'acts'>>) => (
  <a href={`${changePath(heap, 'found')}?amount=${missing.amount}`}>
    {visit.words.custody.corrections.short.find({ amount: formatExactQuantity(visit, missing) })}
  </a>
);

export function CorrectionErrors(props: CorrectionPageProps) {
  const { visit, custody } = props;
  if (salesToCheckOn(visit)) return null;
  const { short, amount: amountLabel, reason, why } = visit.words.custody.corrections;
  const { acts = [], missing, heap = '' }: Blocked = visit.refused?.rejection.details ?? {};
  const amount = missing && formatExactQuantity(visit, missing);
  const isOurs = findLotUnchecked(custody, heap)?.owner === visit.community?.community;
  return (
    <>
      <ErrorSummary
        visit={visit}
        labels={{ amount: amountLabel, reason, why }}
        text={amount && short.missing({ amount, lot: formatLotName(visit, heap) })}
      />
      {missing && isOurs && (
        <>
          <p>{short.whatHelps}</p>
          <ul class="what-helps">
            <li>
              <a href="/yard/take-in">{short.takeIn}</a>
            </li>
            <li>
              <FindLink visit={visit} heap={heap} missing={missing} />
            </li>
            <li>{short.undo}</li>
          </ul>
        </>
      )}
      <BlockingActs {...props} acts={acts} />
    </>
  );
}
