// The form for a sale or gift: one buyer, and a line for each lot.
import type { ComponentChildren } from 'preact';
import type { LotRow } from '#custody';
import { quantityOf } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { humaniseCode } from '#web/kit/clause.ts';
import { ExpulsionLinks, listExpelledParties } from '#web/kit/expelled.tsx';
import { Folded } from '#web/kit/folded.tsx';
import { Field, PostForm, Select, SelectOrNew } from '#web/kit/form.tsx';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import { allocationPurposesFor } from '../lots/actions.ts';
import { formatLotName } from '../lots/naming.ts';
import { isRecordedOnBehalf } from '../recorded-handovers/handover-options.ts';
import { lastPriceKey } from '#custody/trade/sales.view.ts';
import { RefusedByRulePage } from '../enforcement/refusal.page.tsx';
import { IfSaleLeft } from '../breaches/already-left.tsx';
import { findUsualCurrency } from './currencies.ts';
import { CurrencyAndTotal, LineChoice, LineFields, LinesRefusal, PriceFields, RefusedLine } from './line-fields.tsx';
import { fieldOf, typedIn, typedOnLine } from './lines.form.ts';
import { RequestsToFill } from './requests.tsx';
import type { SellForm } from './sell.ts';
import { formatPrice, materialNameOf } from './wording.ts';
import { describeSpoilage } from '../holds/spoilage.tsx';

export function BuyerField({ visit, buyers, members }: SellForm) {
  const { sale: words } = visit.words.custody.sales;
  const listed = (buyers?.listed ?? []).map(
    ({ id, name }) => [id, isRecordedOnBehalf(visit, id) ? name : words.withAccount({ name })] as const,
  );
  const who = { visit, name: 'to', label: words.to, value: typedIn(visit, 'to'), required: true };
  if (!buyers?.isOpenToAll) return <Select {...who} hint={words.holderOnly} options={listed} />;
  return (
    <>
      <SelectOrNew
        {...who}
        options={[
          ['', visit.words.materials.offer.choose],
          ...listed,
          ...[...members, ...listExpelledParties(visit)].map(({ id, name }) => [id, name] as const),
        ]}
        other={words.other}
        newName="newParty"
        newLabel={words.name}
        publicWhen="party"
      />
      <NameQuestion visit={visit} />
      <ExpulsionLinks visit={visit} />
      <WithoutSignIn visit={visit} need="receiving" />
    </>
  );
}

function LotLine({ row, ...form }: SellForm & { readonly row: LotRow }) {
  const { visit, sales, governance, chosen } = form;
  const { words } = visit;
  const { offer } = words.materials;
  const line = { visit, lot: row.key, quantity: quantityOf(row) };
  const expired = form.findExpiredHold?.(row);
  const currency = findUsualCurrency(sales);
  const last = sales.lastPrice.get(lastPriceKey(row.material, row.unit));
  const suggested = last?.price.currency === currency ? last : undefined;
  const hint = suggested && words.custody.trade.price.suggested({ price: formatPrice(visit, suggested.price) });
  const purposes = row.owner === visit.community?.community ? allocationPurposesFor(governance, row) : [];
  return (
    <LineChoice
      lot={row.key}
      isChosen={chosen.includes(row)}
      title={`${materialNameOf(visit, row)}, ${formatExactQuantity(visit, row)}`}
      detail={`${row.location} · ${formatLotName(visit, row.key)}`}
    >
      {expired && (
        <p class="wrong spoiled">
          <b>{words.holds.mayBeSpoiled}.</b> {describeSpoilage(visit, expired)}
        </p>
      )}
      <LineFields {...line} label={words.custody.sales.amount}>
        {visit.viewer.member && <PriceFields {...line} price={suggested?.price} currency={currency} hint={hint} />}
        {purposes.length > 0 && (
          <Select
            visit={visit}
            name={fieldOf(row.key, 'purpose')}
            label={offer.purpose}
            value={typedOnLine(visit, row.key, 'purpose')}
            options={[['', offer.noPurpose], ...purposes.map((code) => [code, humaniseCode(code)] as const)]}
          />
        )}
      </LineFields>
    </LineChoice>
  );
}

/** `searchAt` is the route that shows the form again, with the lots that a search finds. */
export function Lots({ searchAt, ...form }: SellForm & { readonly searchAt: string }) {
  const { visit, start, chosen, others, hasMore } = form;
  const { sell: words } = visit.words.custody.trade;
  const search = typedIn(visit, 'search');
  const further = (
    <>
      {hasMore && (
        <div class="seek">
          <Field
            visit={visit}
            name="search"
            type="search"
            label={words.search}
            value={search}
            autofocus={Boolean(search) && !visit.refused}
          />
          <button class="btn line" formaction={searchAt} formnovalidate>
            {visit.words.materials.offer.find}
          </button>
        </div>
      )}
      {others.map((row) => (
        <LotLine {...form} row={row} />
      ))}
      {search && others.length === 0 && <p class="hint">{words.noneFound}</p>}
    </>
  );
  return (
    <fieldset class="field">
      <legend>{words.what}</legend>
      <span class="hint">{words.whatHint}</span>
      {chosen.map((row) => (
        <LotLine {...form} row={row} />
      ))}
      {start && (hasMore || others.length > 0) ? <Folded label={words.more}>{further}</Folded> : further}
    </fieldset>
  );
}

interface Props extends SellForm {
  /** If the lot is on hold, the notice to show instead of the form. */
  readonly onHold: ComponentChildren;
  readonly foreseen: ComponentChildren;
}

export function SellPage({ onHold, foreseen, ...form }: Props) {
  const { visit, buyers, start, chosen, others, hasMore, refusal } = form;
  const { sales, trade } = visit.words.custody;
  const { act, note } = buyers?.isOpenToAll ? sales.sale : visit.words.materials.offer;
  const hasLots = hasMore || chosen.length + others.length > 0;
  const lines = chosen.map(({ key, material }) => ({ lot: key, material }));
  const fields = buyers && hasLots && !onHold && (
    // After Back, a browser would restore the ticks but not the amounts, and the next tap would sell whole lots.
    <PostForm id="priced" action="/sales" autocomplete="off" data-foreseen="/sales/new">
      <BuyerField {...form} />
      <RequestsToFill visit={visit} tables={form.tables} />
      {foreseen}
      <Lots {...form} searchAt="/sales/new" />
      <BackdateField visit={visit} summary={sales.earlier} label={sales.when} required={start?.amount === '0'} />
      {visit.viewer.member && <CurrencyAndTotal visit={visit} currency={findUsualCurrency(form.sales)} />}
      <p class="consequence">{note}</p>
      <div class="acts">
        <button class="btn">{act}</button>
        <a href={start ? `/lots/${start.key}` : '/transfers'}>{visit.words.form.cancel}</a>
      </div>
    </PostForm>
  );
  if (refusal)
    return (
      <RefusedByRulePage
        visit={visit}
        refusal={refusal}
        lead={lines.length > 1 && <RefusedLine visit={visit} refusal={refusal} lines={lines} />}
        ifLeft={<IfSaleLeft visit={visit} refusal={refusal} lots={chosen} />}
      >
        <div class="selling">{fields}</div>
      </RefusedByRulePage>
    );
  return (
    <div class="slim selling">
      <h1>
        <b>{sales.sale.title}</b>
      </h1>
      <LinesRefusal visit={visit} refusal={refusal} lines={lines} />
      {onHold}
      {buyers && !hasLots && (
        <p class="big">
          {trade.sell.nothing} <a href="/lots">{visit.words.frame.tabs.stock}</a>
        </p>
      )}
      {fields}
      {form.hasPacked && (
        <p>
          <a href="/containers">{trade.sell.packed}</a>
        </p>
      )}
    </div>
  );
}
