import { FACILITY_TYPES, runRejections, statesAfter } from '../../index.ts';
import { inBaseUnit } from '#kernel';
import { AmountField } from '#web/kit/amount.tsx';
import { Editing, Saved } from '#web/kit/editing.tsx';
import { Mend, PostForm, Select } from '#web/kit/form.tsx';
import { byName } from '#web/kit/order.ts';
import { PlaceField } from '#custody/lots/pages/place-field.tsx';
import { mayManage } from '../may.ts';
import { catalogueOf, isTicked, materialName, NotYours } from '../shared.tsx';
import type { FacilitySeen } from './facility.page.tsx';

function Takes(seen: FacilitySeen) {
  const { visit, facility } = seen;
  const words = visit.words.custody.runs.facilities;
  const { takes = [] } = facility.description ?? {};
  return (
    <fieldset class="field">
      <legend>{words.takes}</legend>
      <p class="hint">{words.takesHint}</p>
      <div class="ticks">
        {catalogueOf(seen).map(([code, label]) => (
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

export function DescriptionPage(seen: FacilitySeen) {
  const {
    visit,
    custody,
    facility: { facility, name, description },
  } = seen;
  const { facilities: words, types, states } = visit.words.custody.runs;
  const { type, state, place, takes = [], capacity } = description ?? {};
  const isOurs = (party: string) => party === facility || (party === visit.community?.community && visit.viewer.member);
  const [own] = custody.place.scan({ party: facility });
  const places = byName(custody.place.scan())
    .filter(({ key, party }) => key === place || isOurs(party))
    .map((one) => [one.key, one.name] as const);
  return (
    <>
      <a class="back" href={visit.to(`/facilities/${facility}`)}>
        {name}
      </a>
      <h1>
        {words.edit}: <b>{name}</b>
      </h1>
      <Mend visit={visit} labels={{ capacity: words.capacity, newPlace: words.place }} />
      {!mayManage(visit, facility) ? (
        <NotYours visit={visit} refusal={runRejections.MayNotManageFacility()} />
      ) : (
        <PostForm action={visit.path} class="proposing">
          <Editing visit={visit} saved={description}>
            <Saved label={words.type} text={type && types[type]} />
            <Saved label={words.state} text={state && states[state]} />
            <Saved label={words.place} text={places.find(([key]) => key === place)?.[1]} />
            <Saved label={words.capacity} text={capacity && visit.amount(capacity)} />
            <Saved label={words.takes} text={visit.say.list(takes.map((code) => materialName(seen, code)))} />
          </Editing>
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
            options={statesAfter(state).map((one) => [one, states[one]])}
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
          <Takes {...seen} />
          <div class="acts">
            <button class="btn">{words.save}</button>
          </div>
        </PostForm>
      )}
    </>
  );
}
