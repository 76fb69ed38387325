// The form for a return, and the layout that it shares with those for loans.
import type { ComponentChildren } from 'preact';
import { hasNoAccount, type CustodyTables, type LotRow } from '#custody';
import { quantityOf } from '#kernel';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { PostForm, Radios } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { visiblePlaces } from '../../heaps/pages/possible-changes.ts';
import { formatLotName, describeMaterialAmount } from '../../lots/pages/naming.ts';
import { PlaceField } from '../../lots/pages/place-field.tsx';
import { describeWhoSeesPlace } from '../../lots/pages/place-options.ts';
import type { RefusalExplained } from '../../enforcement/pages/refusal.ts';
import { RefusalNotice } from '../../enforcement/pages/refusal.page.tsx';
import { isCommunityOrFacility, mayRecordReturn } from './sale-options.ts';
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
