import { allowedNextStates, FACILITY_TYPES } from '#custody/lot-state/facility.ts';
import { runRejections } from '#custody/runs/rejections.ts';
import { inBaseUnit } from '#kernel';
import { AmountField } from '#web/kit/amount.tsx';
import { ConcurrentEditGuard, SavedValue } from '#web/kit/editing.tsx';
import { ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { sortByName } from '#web/kit/order.ts';
import { PlaceField } from '#web/pages/custody/lots/place-field.tsx';
import { mayManageFacility } from '../permissions.ts';
import { materialOptions, isTicked, materialName, NotAllowedNotice } from '../shared.tsx';
import type { FacilityPageProps } from './facility.page.tsx';

function AcceptedMaterialsField(seen: FacilityPageProps) {
  const { visit, facility } = seen;
  const words = visit.words.custody.runs.facilities;
  const { takes = [] } = facility.description ?? {};
  return (
    <fieldset class="field">
      <legend>{words.takes}</legend>
      <p class="hint">{words.takesHint}</p>
      <div class="ticks">
        {materialOptions(seen).map(([code, label]) => (
          <label class="tick-box">
            <input
              type="checkbox"
              name={`takes.${code}`}
              checked={isTicked(visit, `takes.${code}`, takes.includes(code))}
            />
            {label}
          </label>
        ))}
      </div>
    </fieldset>
  );
}

export function DescriptionPage(seen: FacilityPageProps) {
  const {
    visit,
    custody,
    facility: { facility, name, description },
  } = seen;
  const { facilities: words, types, states } = visit.words.custody.runs;
  const { type, state, place, takes = [], capacity } = description ?? {};
  const isEligiblePlaceOwner = (party: string) =>
    party === facility || (party === visit.community?.community && visit.viewer.member);
  const [own] = custody.place.scan({ party: facility });
  const places = sortByName(custody.place.scan())
    .filter(({ key, party }) => key === place || isEligiblePlaceOwner(party))
    .map((one) => [one.key, one.name] as const);
  return (
    <>
      <a class="back" href={visit.to(`/facilities/${facility}`)}>
        {name}
      </a>
      <h1>
        {words.edit}: <b>{name}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ capacity: words.capacity, newPlace: words.place }} />
      {!mayManageFacility(visit, facility) ? (
        <NotAllowedNotice visit={visit} refusal={runRejections.MayNotManageFacility()} />
      ) : (
        <PostForm action={visit.path} class="proposing">
          <ConcurrentEditGuard visit={visit} saved={description}>
            <SavedValue label={words.type} text={type && types[type]} />
            <SavedValue label={words.state} text={state && states[state]} />
            <SavedValue label={words.place} text={places.find(([key]) => key === place)?.[1]} />
            <SavedValue label={words.capacity} text={capacity && visit.formatQuantity(capacity)} />
            <SavedValue label={words.takes} text={visit.say.list(takes.map((code) => materialName(seen, code)))} />
          </ConcurrentEditGuard>
          <Select
            visit={visit}
            name="type"
            label={words.type}
            value={type}
            options={FACILITY_TYPES.map((one) => [one, types[one]])}
          />
          <Select
            visit={visit}
            name="state"
            label={words.state}
            hint={words.stateHint}
            value={state ?? 'in-use'}
            options={allowedNextStates(state).map((one) => [one, states[one]])}
          />
          <PlaceField
            visit={visit}
            label={words.place}
            value={place ?? own?.key}
            options={description || own ? places : [[facility, words.ownPlace], ...places]}
          />
          <AmountField
            visit={visit}
            name="capacity"
            unit="KGM"
            label={words.capacity}
            hint={words.capacityHint}
            value={capacity && inBaseUnit(capacity).amount}
          />
          <AcceptedMaterialsField {...seen} />
          <div class="acts">
            <button class="btn">{words.save}</button>
          </div>
        </PostForm>
      )}
    </>
  );
}
