// The form for a return.
import { hasNoAccount } from '#custody';
import { quantityOf } from '#kernel';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { PostForm, Radios } from '#web/kit/form.tsx';
import { visiblePlaces } from '../heaps/possible-changes.ts';
import { PlaceField } from '../lots/place-field.tsx';
import { isCommunityOrFacility } from './handover-options.ts';
import { LoadAmountField } from '../lots/actions.page.tsx';
import { LotFormLayout, SubmitWithNote, type LotFormProps } from './lot-form.tsx';

function LoadFields({ visit, row }: LotFormProps) {
  const { sales } = visit.words.custody;
  return (
    <>
      <LoadAmountField visit={visit} label={sales.amount} held={quantityOf(row)} />
      <BackdateField visit={visit} summary={sales.earlier} label={sales.when} />
    </>
  );
}

export function ReturnPage(props: LotFormProps, mayRecord: boolean) {
  const { visit, tables, row } = props;
  const { back: words } = visit.words.custody.sales;
  const owner = visit.name(row.owner);
  const places = visiblePlaces(visit, tables).filter(({ party }) => isCommunityOrFacility(visit, party));
  return (
    <LotFormLayout
      {...props}
      title={words.title}
      labels={{ place: words.place, newPlace: words.place, passes: words.whose }}
    >
      {mayRecord && (
        <PostForm action={`/lots/${row.key}/return`}>
          <PlaceField visit={visit} label={words.place} options={places.map(({ key, name }) => [key, name])} />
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
          <LoadFields {...props} />
          <SubmitWithNote {...props} text={words.act} note={words.note({ holder: visit.name(row.custodian) })} />
        </PostForm>
      )}
    </LotFormLayout>
  );
}
