// The forms for a sale or gift, and for a return.
import type { ComponentChildren } from 'preact';
import { hasNoAccount, type CustodyTables, type LotRow } from '#custody';
import { quantityOf } from '#kernel';
import { humaniseCode } from '#web/kit/clause.ts';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { PostForm, Radios, Select, SelectOrNew } from '#web/kit/form.tsx';
import type { Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import { visiblePlaces } from '../../heaps/pages/possible-changes.ts';
import { formatLotName, describeMaterialAmount } from '../../lots/pages/naming.ts';
import { PlaceField } from '../../lots/pages/place-field.tsx';
import { describeWhoSeesPlace } from '../../lots/pages/place-options.ts';
import type { RefusalExplained } from '../../enforcement/pages/refusal.ts';
import { RefusalNotice } from '../../enforcement/pages/refusal.page.tsx';
import { isCommunityOrFacility, isRecordedOnBehalf, mayRecordReturn, type Buyers } from './sale-options.ts';
import { LoadAmountField } from '../../lots/pages/acts.page.tsx';

export interface SaleFormProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly row: LotRow;
  readonly refusal: RefusalExplained | undefined;
}

interface FrameProps extends SaleFormProps {
  readonly title: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly children: ComponentChildren;
}

export function SaleFormLayout({ visit, tables, row, refusal, title, labels, children }: FrameProps) {
  const { amount, when } = visit.words.custody.sales;
  return (
    <div class="handover">
      <p class="when">
        <a href={`/lots/${row.key}`}>{formatLotName(visit, row.key)}</a> · {describeMaterialAmount(visit, tables, row)}
      </p>
      <h1>
        <b>{title}</b>
      </h1>
      <RefusalNotice visit={visit} refusal={refusal} labels={{ amount, when, ...labels }} />
      <div class="slim">{children}</div>
    </div>
  );
}

function LoadFields({ visit, row }: SaleFormProps) {
  const { sales } = visit.words.custody;
  return (
    <>
      <LoadAmountField visit={visit} label={sales.amount} held={quantityOf(row)} />
      <BackdateField visit={visit} summary={sales.earlier} label={sales.when} />
    </>
  );
}

export function SubmitWithNote({
  visit,
  row,
  text,
  note,
}: SaleFormProps & { readonly text: string; readonly note: string }) {
  return (
    <>
      <p class="consequence">{note}</p>
      <div class="acts">
        <button class="btn">{text}</button>
        <a href={`/lots/${row.key}`}>{visit.words.form.cancel}</a>
      </div>
    </>
  );
}

interface SalePageProps extends SaleFormProps {
  readonly buyers: Buyers | undefined;
  readonly members: readonly Named[];
  readonly purposes: readonly string[];
  /** If the lot is on hold, the notice to show instead of the form. */
  readonly onHold: ComponentChildren;
  readonly foreseen: ComponentChildren;
}

export function SalePage(seen: SalePageProps) {
  const { visit, row, buyers, members, purposes, onHold, foreseen } = seen;
  const { sale: words } = visit.words.custody.sales;
  const { offer } = visit.words.materials;
  const listed = (buyers?.listed ?? []).map(
    ({ id, name }) => [id, isRecordedOnBehalf(visit, id) ? name : words.withAccount({ name })] as const,
  );
  const who = { visit, name: 'to', label: words.to, required: true };
  return (
    <SaleFormLayout
      {...seen}
      title={words.title}
      labels={{ to: words.to, newParty: words.name, purpose: offer.purpose }}
    >
      {onHold}
      {buyers && !onHold && (
        <PostForm action={`/lots/${row.key}/sale`} data-passes="ownership-and-custody">
          {buyers.isOpenToAll ? (
            <SelectOrNew
              {...who}
              hint={words.toHint}
              options={[['', offer.choose], ...listed, ...members.map(({ id, name }) => [id, name] as const)]}
              other={words.other}
              newName="newParty"
              newLabel={words.name}
              publicWhen="always"
            />
          ) : (
            <Select {...who} hint={words.holderOnly} options={listed} />
          )}
          {buyers.isOpenToAll && <WithoutSignIn visit={visit} need="receiving" />}
          {foreseen}
          {purposes.length > 0 && (
            <Select
              visit={visit}
              name="purpose"
              label={offer.purpose}
              options={[['', offer.noPurpose], ...purposes.map((code) => [code, humaniseCode(code)] as const)]}
            />
          )}
          <LoadFields {...seen} />
          {buyers.isOpenToAll ? (
            <SubmitWithNote {...seen} text={words.act} note={words.note} />
          ) : (
            <SubmitWithNote {...seen} text={offer.act} note={offer.note} />
          )}
        </PostForm>
      )}
    </SaleFormLayout>
  );
}

export function ReturnPage(seen: SaleFormProps) {
  const { visit, tables, row } = seen;
  const { back: words } = visit.words.custody.sales;
  const owner = visit.name(row.owner);
  const places = visiblePlaces(visit, tables).filter(({ party }) => isCommunityOrFacility(visit, party));
  return (
    <SaleFormLayout
      {...seen}
      title={words.title}
      labels={{ place: words.place, newPlace: words.place, passes: words.whose }}
    >
      {mayRecordReturn(visit, row) && (
        <PostForm action={`/lots/${row.key}/return`}>
          <PlaceField
            visit={visit}
            label={words.place}
            hint={describeWhoSeesPlace(visit, { from: row.custodian, owner: row.owner })}
            options={places.map(({ key, name }) => [key, name])}
          />
          {hasNoAccount(visit, row.owner) ? (
            <Radios
              visit={visit}
              name="passes"
              label={words.whose}
              value="ownership-and-custody"
              options={[
                ['ownership-and-custody', words.ours],
                ['custody', words.theirs({ owner })],
              ]}
            />
          ) : (
            <input type="hidden" name="passes" value="custody" />
          )}
          <LoadFields {...seen} />
          <SubmitWithNote {...seen} text={words.act} note={words.note({ holder: visit.name(row.custodian) })} />
        </PostForm>
      )}
    </SaleFormLayout>
  );
}
