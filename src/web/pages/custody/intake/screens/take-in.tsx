// The intake form: first the weight, then the material and its source. Other fields default to their last values.
import type { ComponentChildren } from 'preact';
import { patternFillOf } from '#web/kit/material.tsx';
import {
  inputProps,
  SelectInput,
  SelectOrNewInput,
  FieldError,
  fieldClass,
  YardScreenHeading,
  renderOptions,
  AmountInput,
  YardSubmitButton,
  TextInput,
  CheckboxInput,
  useForm,
  BackdateInput,
  type Form,
  type FormScreen,
} from './controls.tsx';
import {
  withIntakeDefaults,
  checkIntake,
  custodianFollowsPlace,
  INTAKE_UNITS,
  isFilled,
  listHeapChoices,
  UNCHOSEN,
  USUAL_HEAP,
  calculateWeights,
} from './take-in.form.ts';
import type { Screen } from './formats.ts';
import { MemberPicker } from './member-picker.tsx';
import { NEW_NAME_OPTION, type Named, type YardLot } from './yard.ts';

type SectionProps = Screen & { readonly form: Form };

const FIRST_MATERIALS = 6;

/** A community's first load asks for no waste code, which many keepers have never heard of. */
const NewMaterialFields = ({ yard, say, form, label }: SectionProps & { readonly label: string }) => (
  <div class="yard-new-material" data-unused={form.fields['material'] !== NEW_NAME_OPTION || undefined}>
    <TextInput form={form} name="newMaterial" label={label} />
    <p class="hint">{say.words.takeIn.publicName}</p>
    {yard.protectedHint && <p class="hint">{yard.protectedHint}</p>}
    {yard.materials.length > 0 && <TextInput form={form} name="wasteCode" label={say.words.takeIn.wasteCode} />}
  </div>
);

function MaterialPicker({ yard, say, form }: SectionProps) {
  const { materials, mayAdd } = yard;
  const { takeIn: words } = say.words;
  if (materials.length === 0)
    return (
      <>
        <input type="hidden" name="material" value={NEW_NAME_OPTION} />
        <NewMaterialFields yard={yard} say={say} form={form} label={words.material} />
      </>
    );
  const chosen = form.fields['material'];
  const renderMaterialTile = ({ id, name }: Named) => (
    <label>
      <svg aria-hidden="true">
        <rect width="100%" height="100%" fill={id === NEW_NAME_OPTION ? 'none' : patternFillOf(id)} />
      </svg>
      <input
        type="radio"
        name="material"
        value={id}
        checked={id === chosen}
        onChange={() => form.set({ material: id })}
      />
      <span>{name}</span>
    </label>
  );
  const more = materials.slice(FIRST_MATERIALS);
  const isQueue = Boolean(form.fields['broughtBy']);
  const other = mayAdd ? [{ id: NEW_NAME_OPTION, name: words.otherMaterial }] : [];
  return (
    <fieldset class={fieldClass(form, 'material')}>
      <legend>
        {say.words.takeIn.material}
        <FieldError form={form} name="material" />
      </legend>
      <div class="yard-tiles">
        {(more.length > 0 ? materials.slice(0, FIRST_MATERIALS) : [...materials, ...other]).map(renderMaterialTile)}
      </div>
      {more.length > 0 && (
        <details open={isQueue || [...more, ...other].some(({ id }) => id === chosen)}>
          <summary>{say.words.takeIn.more({ count: more.length })}</summary>
          <div class="yard-tiles">{[...more, ...other].map(renderMaterialTile)}</div>
        </details>
      )}
      {mayAdd && <NewMaterialFields yard={yard} say={say} form={form} label={words.materialName} />}
    </fieldset>
  );
}

function ConfirmLargeAmount({ yard, say, form }: SectionProps) {
  const { gross, question } = calculateWeights({ yard, say }, form.fields);
  const { takeIn: words } = say.words;
  if (!gross || !question) return null;
  return (
    <div class="yours yard-ask">
      <h2>{words.over({ limit: say.amount(question.limit) })}</h2>
      <p>
        {question.usual && `${words.usual({ amount: say.amount(question.usual) })} `}
        {words.lookAgain}
      </p>
      <div class={form.faults['confirmed'] && 'bad'}>
        <FieldError form={form} name="confirmed" />
        <CheckboxInput
          form={form}
          name="confirmed"
          value={question.answer}
          label={words.isRight({ amount: say.amount(gross) })}
        />
      </div>
    </div>
  );
}

const TareFields = ({
  yard,
  say: {
    words: { takeIn: words },
    amount,
  },
  form,
  unit,
}: SectionProps & { readonly unit: string }) => (
  <div class="yard-or-new" data-unused={form.fields['tare'] !== 'other' || undefined}>
    <SelectInput form={form} name="tare" label={words.tare}>
      <option value="">{words.noTare}</option>
      {yard.tares.map(({ id, name, mass }) => (
        <option value={id}>{words.empty({ name, mass: amount(mass) })}</option>
      ))}
      <option value="other">{words.otherTare}</option>
    </SelectInput>
    <TextInput form={form} name="otherTare" label={words.emptyWeight({ unit })} isNumber />
  </div>
);

function SourceFields({ yard, say, form }: SectionProps) {
  const { takeIn: words } = say.words;
  const recent = yard.sources.map((name) => ({ id: name, name }));
  const sources = recent.length > 0 ? [{ id: UNCHOSEN, name: say.words.offer.choose }, ...recent] : [];
  return (
    <SelectOrNewInput
      form={form}
      say={say}
      name="source"
      textName="newSource"
      label={form.fields['broughtBy'] ? words.optionalSource : words.source}
      known={sources}
    />
  );
}

function OpeningStockChoice({ yard, say, form }: SectionProps) {
  const { opening, openingHint } = say.words.takeIn;
  if (!yard.takesOpeningStock && !form.fields['opening']) return null;
  return (
    <div class="field">
      <CheckboxInput form={form} name="opening" label={opening} />
      {form.fields['opening'] && <p class="hint">{openingHint}</p>}
    </div>
  );
}

function DestinationFields({ yard, say, form }: SectionProps) {
  const { takeIn: words } = say.words;
  const heaps = listHeapChoices(yard, form.fields);
  const chosen = heaps.find(({ id }) => id === form.fields['into']);
  const { into, newHeap, usualHeap } = form.fields['unit'] === 'H87' ? words.things : words;
  const describeContent = (heap: YardLot): string =>
    isFilled(heap) ? say.what(heap) : `${say.material(heap.material)}, ${say.words.nowEmpty}`;
  return (
    <>
      {(heaps.length > 0 || form.faults['into']) && (
        <SelectInput form={form} name="into" label={into}>
          <option value="">{newHeap}</option>
          {form.fields['into'] === USUAL_HEAP && <option value={USUAL_HEAP}>{usualHeap}</option>}
          {heaps.map((heap) => (
            <option value={heap.id}>{`${heap.location}: ${describeContent(heap)} (${say.label(heap.id)})`}</option>
          ))}
        </SelectInput>
      )}
      {chosen?.binds && (
        <p class="yours binds" role="status">
          {chosen.binds}
        </p>
      )}
      <div class="yard-new-heap" data-unused={chosen && true}>
        <SelectOrNewInput
          form={form}
          say={say}
          name="place"
          textName="newPlace"
          label={words.place}
          known={yard.places}
        />
        <details>
          <summary>{words.whose}</summary>
          <SelectInput form={form} name="custodian" label={words.custodian}>
            {custodianFollowsPlace(yard) && <option value="">{words.placeHolder}</option>}
            {renderOptions(yard.custodians)}
          </SelectInput>
          <SelectInput form={form} name="owner" label={words.owner}>
            {renderOptions(yard.owners)}
          </SelectInput>
        </details>
      </div>
    </>
  );
}

/** `children` holds the extra elements that the form needs when it is posted to the server. */
export function TakeInScreen({ children, ...screen }: FormScreen & { readonly children?: ComponentChildren }) {
  const { yard, say, cameBack } = screen;
  const { takeIn: words } = say.words;
  const form = useForm(
    screen,
    (typed) => (cameBack ? typed : withIntakeDefaults(yard, typed)),
    (fields) => checkIntake(screen, fields),
  );
  const { unit, isWeighed, net } = calculateWeights(screen, form.fields);
  const { material, broughtBy, opening } = form.fields;
  const goods = screen.save && net && material && material !== NEW_NAME_OPTION && say.what({ quantity: net, material });
  const describeAct = (what: string): string => {
    if (opening) return words.openingAct({ goods: what });
    return broughtBy ? say.words.members.act({ goods: what, name: say.member(broughtBy) }) : words.act({ goods: what });
  };
  const part = { yard, say, form };
  const heading = <YardScreenHeading say={say} title={words.title} />;
  if (yard.materials.length === 0 && !yard.mayAdd)
    return (
      <>
        {heading}
        <p class="big">{words.noMaterial}</p>
      </>
    );
  return (
    <form method="post" action="/intakes" autocomplete="off" onSubmit={form.submit}>
      {heading}
      {children}
      <AmountInput form={form} label={isWeighed ? say.words.scale : say.words.howMuch}>
        <select {...inputProps(form, 'unit')} aria-label={words.unit}>
          {renderOptions(INTAKE_UNITS.map((id) => ({ id, name: say.unit(id) })))}
        </select>
      </AmountInput>
      <div aria-live="polite">
        <ConfirmLargeAmount {...part} />
      </div>
      {!opening && <MemberPicker {...part} canSearch={screen.save !== undefined} />}
      <MaterialPicker {...part} />
      <OpeningStockChoice {...part} />
      {!opening && <SourceFields {...part} />}
      {isWeighed && <TareFields {...part} unit={say.unit(unit)} />}
      <BackdateInput yard={yard} form={form} summary={words.earlier} label={words.when}>
        <span class="hint">{words.whenHint}</span>
      </BackdateInput>
      <DestinationFields {...part} />
      <YardSubmitButton text={goods ? describeAct(goods) : words.title} />
    </form>
  );
}
