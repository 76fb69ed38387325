import type { LotRow } from '#custody';
import { runInSteps, type Page } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { renderEach } from '#web/kit/render-each.ts';
import { PrintButton } from '#web/kit/print-button.tsx';
import { QrCode } from '#web/kit/qr.tsx';
import { stockListHref, parseLotFilters } from '../lots/stock.ts';
import { materialName, LedgerPager, type LedgerProps } from './links.tsx';
import { formatLotName, formatNonBreakingLotNumber } from '../lots/naming.ts';

/** Three columns by seven rows on an A4 sheet. */
export const LABELS_ON_A_SHEET = 21;

export async function LabelsPage({
  visit,
  custody,
  page,
  url,
}: LedgerProps & { readonly page: Page<LotRow>; readonly url: string }) {
  const { labels } = visit.words.custody.ledger;
  // Each code takes several milliseconds.
  const sheet = await runInSteps(
    renderEach(page.rows, (row) => (
      <li>
        <QrCode text={`${url}/lots/${row.key}`} label={formatLotName(visit, row.key)} isLasting />
        <p>
          <b>{formatNonBreakingLotNumber(row.key)}</b>
          <span>{materialName(custody, row.material)}</span>
          <span>{formatExactQuantity(visit, row)}</span>
          <small>{visit.community?.name}</small>
        </p>
      </li>
    )),
  );
  return (
    <>
      <div class="no-print">
        <h1>
          <b>{labels.title}</b>
        </h1>
        <p class="quote">{page.rows.length === 0 ? labels.none : labels.how}</p>
        <p class="acts">
          {page.rows.length > 0 && <PrintButton text={labels.print} isMain />}
          <a href={stockListHref(visit, parseLotFilters(visit))}>{labels.choose}</a>
        </p>
      </div>
      <ul class="label-sheet" dangerouslySetInnerHTML={sheet} />
      <LedgerPager visit={visit} page={page} />
    </>
  );
}
