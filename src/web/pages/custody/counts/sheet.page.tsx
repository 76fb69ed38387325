// The count sheet. It neither shows nor links to recorded amounts, so that people write down what they actually see.
import type { Count } from '#custody/counts';
import type { CustodyTables, LotRow } from '#custody';
import { AmountField } from '#web/kit/amount.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MaterialPatterns, MaterialSwatch } from '#web/kit/material.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { describeMixedOrigin, formatLotName, materialInSentence } from '../lots/naming.ts';
import { RefusedLotNotice } from '../enforcement/refused-lot.tsx';
import { LOTS_PER_SHEET } from './count.form.ts';

interface Sheet {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly place: { readonly key: string; readonly name: string };
  readonly occurredAt: string;
  /** The lots of all sheets together. */
  readonly all: readonly LotRow[];
  /**
   * Whether other lots were merged into the given lot. If so, the sheet hides its provenance, which describes only the
   * first load.
   */
  readonly isHeap: (lot: string) => boolean;
  /** The sheet number, starting at 1. */
  readonly sheet: number;
  /** The count recorded by the earlier sheets. */
  readonly previous: Count | undefined;
}

export function SheetPage({ visit, tables, place, occurredAt, all, isHeap, sheet, previous }: Sheet) {
  const { sheet: words, all: allCounts } = visit.words.custody.counts;
  const sheets = Math.ceil(all.length / LOTS_PER_SHEET);
  const lots = all.slice((sheet - 1) * LOTS_PER_SHEET, sheet * LOTS_PER_SHEET);
  const formatLotLabel = (lot: LotRow): string =>
    `${formatLotName(visit, lot.key)}, ${materialInSentence(visit, tables, lot.material)}`;
  const describeLotOrigin = (lot: LotRow): string =>
    isHeap(lot.key) ? describeMixedOrigin(visit, lot) : lot.provenance;
  return (
    <div class="count-sheet">
      <MaterialPatterns codes={lots.map(({ material }) => material)} />
      {sheets > 1 && (
        <p class="when">
          {words.number({ sheet, sheets })}{' '}
          {previous && words.soFar({ counted: previous.lots.length, total: all.length })}
        </p>
      )}
      <h1>
        <Phrase of={words.heading({ place: place.name })} />
      </h1>
      <p class="quote">{lots.length === 0 ? words.empty : words.how({ when: visit.say.dayAndTime(occurredAt) })}</p>
      <ErrorSummary
        visit={visit}
        labels={Object.fromEntries(lots.map((lot) => [`amounts.${lot.key}`, formatLotLabel(lot)]))}
      />
      <RefusedLotNotice visit={visit} />
      {lots.length > 0 && (
        <PostForm action="/counts">
          <input type="hidden" name="place" value={place.key} />
          <input type="hidden" name="occurredAt" value={occurredAt} />
          <input type="hidden" name="sheet:number" value={sheet} />
          {sheet < sheets && <input type="hidden" name="hasNext:boolean" value="true" />}
          {previous && <input type="hidden" name="previous" value={previous.key} />}
          <ul>
            {lots.map((lot) => (
              <li>
                <MaterialSwatch code={lot.material} />
                <AmountField
                  visit={visit}
                  name={`amounts.${lot.key}`}
                  label={formatLotLabel(lot)}
                  hint={describeLotOrigin(lot)}
                  unit={lot.unit}
                />
              </li>
            ))}
          </ul>
          <button class="btn wide tall">{sheet < sheets ? words.next({ sheet: sheet + 1 }) : words.act}</button>
        </PostForm>
      )}
      <p class="foot">
        <a href="/lots/new" target="_blank">
          {words.unlisted}
        </a>
        <a href="/counts">{allCounts}</a>
      </p>
    </div>
  );
}
