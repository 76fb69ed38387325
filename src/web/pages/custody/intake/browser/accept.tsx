// The form for accepting a delivery. More or less than was offered may arrive, and part of it may be refused.
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Quantity } from '#kernel';
import { patternFillOf } from '#web/kit/material.tsx';
import {
  areCompatibleUnits,
  toCheckResult,
  SelectInput,
  exceeds,
  FieldError,
  fieldClass,
  YardScreenHeading,
  isAboveZero,
  minus,
  renderOptions,
  plus,
  AmountInput,
  YardSubmitButton,
  TextInput,
  validateText,
  useForm,
  type CheckResult,
  type Fields,
  type FilledForm,
  type Form,
  type FormScreen,
  type YardFormats,
  type YardOffer,
} from '#web/pages/custody/intake/screens';

interface Arrival {
  readonly say: YardFormats;
  readonly offer: YardOffer;
}

function parseAmounts(
  {
    say,
    offer: {
      quantity: { unit },
    },
  }: Arrival,
  fields: Fields,
) {
  const arrived = say.read(fields['amount'], unit);
  const refused = say.read(fields['refused'], unit);
  const accepted = arrived && refused ? minus(arrived, refused) : arrived;
  return { arrived, refused, accepted: accepted && isAboveZero(accepted) ? accepted : undefined };
}

function checkAcceptance({ say, offer }: Arrival, fields: Fields): CheckResult {
  const {
    id: lot,
    material,
    transfer,
    custodian: party,
    quantity: { unit },
  } = offer;
  const {
    faults: words,
    accept: { otherReason },
  } = say.words;
  const { arrived, refused, accepted } = parseAmounts({ say, offer }, fields);
  const reason = refused && (fields['reason'] === otherReason ? fields['ownReason']?.trim() : fields['reason']);
  const isUnreadable = !refused && /[^0\s]/.test(fields['refused'] ?? '');
  const most = plus(offer.quantity, offer.quantity);
  const tooMuch = arrived && exceeds(arrived, most) ? words.atMost({ amount: say.amount(most) }) : undefined;
  const faults = {
    amount: arrived ? tooMuch : say.noAmount(fields['amount'], unit),
    refused: isUnreadable ? say.noAmount(fields['refused'], unit) : arrived && !accepted ? words.allRefused : undefined,
    ...(refused && (fields['reason'] ? { ownReason: validateText(say, reason ?? '') } : { reason: words.choose })),
  };
  // The field is prefilled, so an unchanged amount does not show that anybody weighed.
  const isAsOffered = arrived && !exceeds(arrived, offer.quantity) && !exceeds(offer.quantity, arrived);
  const body = {
    transfer,
    arrived: isAsOffered ? undefined : arrived,
    refused,
    reason,
    place: fields['place'] || undefined,
  };
  return toCheckResult(
    faults,
    accepted && { kind: 'acceptance', material, quantity: accepted, lot, party, hasMoved: true, body },
  );
}

function AmountBreakdown({ say, offer, fields }: Arrival & { readonly fields: Fields }) {
  const { accept: words } = say.words;
  const offered = offer.quantity;
  const nothing = { ...offered, amount: '0' };
  const { arrived = nothing, refused = nothing, accepted = nothing } = parseAmounts({ say, offer }, fields);
  const missing = exceeds(offered, arrived) ? minus(offered, arrived) : nothing;
  const surplus = exceeds(arrived, offered)
    ? words.surplus({ amount: say.amount(minus(arrived, offered)) })
    : words.allThere;
  const percentWidthOf = ({ amount }: Quantity) =>
    `${(100 * Number(amount)) / Math.max(Number(offered.amount), Number(arrived.amount))}%`;
  const parts = [
    [words.accepted, accepted],
    [words.refused, refused],
    [words.missing, missing],
  ] as const;
  return (
    <>
      <p class="yard-say">
        {words.offered({ giver: offer.giver, goods: say.what(offer) })}{' '}
        <b>{isAboveZero(missing) ? words.short({ amount: say.amount(missing) }) : surplus}</b>
      </p>
      <svg class="roll" aria-hidden="true">
        <rect width={percentWidthOf(arrived)} height="100%" fill="url(#p-no)" />
        <rect width={percentWidthOf(accepted)} height="100%" fill={patternFillOf(offer.material)} />
        <rect x={percentWidthOf(arrived)} width={percentWidthOf(missing)} height="100%" class="yard-missing" />
      </svg>
      <dl class="key">
        {parts.map(([name, part]) => (
          <div>
            <dt>{name}</dt>
            <dd>{say.number(part)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

function RefusalReasons({
  say: {
    words: { accept: words },
  },
  form,
}: {
  readonly say: YardFormats;
  readonly form: Form;
}) {
  const chosen = form.fields['reason'];
  const renderReasonOption = (reason: string) => (
    <label class="tick-box">
      <input type="radio" name="reason" checked={reason === chosen} onChange={() => form.set({ reason })} />
      {reason}
    </label>
  );
  return (
    <fieldset class={fieldClass(form, 'reason')}>
      <legend>
        {words.why}
        <FieldError form={form} name="reason" />
      </legend>
      <div class="yard-reasons">{[...words.reasons, words.otherReason].map(renderReasonOption)}</div>
      {chosen === words.otherReason && <TextInput form={form} name="ownReason" label={words.ownReason} />}
    </fieldset>
  );
}

function PhotoPreview({ photo }: { readonly photo: Blob }) {
  const url = useMemo(() => URL.createObjectURL(photo), [photo]);
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return <img class="photo-preview" src={url} alt="" />;
}

export function AcceptForm({ offer, photo: taken, ...screen }: FormScreen & Arrival & Pick<FilledForm, 'photo'>) {
  const { yard, say } = screen;
  const { accept: words, scale, howMuch, takeIn, entries } = say.words;
  const { unit } = offer.quantity;
  const [photo, setPhoto] = useState(taken);
  const choosePhoto = (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (!file || !yard.photos || file.size <= yard.photos.limit) return setPhoto(file);
    input.value = '';
    alert(yard.photos.tooLarge);
  };
  const places = yard.places.filter(({ party }) => party === offer.to);
  const defaults = { amount: say.number(offer.quantity), place: places[0]?.id };
  const save = (filled: FilledForm) => screen.save?.({ ...filled, photo });
  const form = useForm(
    { ...screen, save },
    (typed) => ({ ...defaults, ...typed }),
    (fields) => checkAcceptance({ say, offer }, fields),
  );
  const { refused, accepted } = parseAmounts({ say, offer }, form.fields);
  return (
    <form onSubmit={form.submit}>
      <YardScreenHeading say={say} title={words.title({ giver: offer.giver })} />
      {offer.hold && <p class="wrong">{offer.hold}</p>}
      {offer.warning && <p class="wrong">{offer.warning}</p>}
      <AmountInput form={form} label={areCompatibleUnits(unit, 'KGM') ? scale : howMuch}>
        {say.unit(unit)}
      </AmountInput>
      <AmountBreakdown say={say} offer={offer} fields={form.fields} />
      <TextInput form={form} name="refused" label={words.refuse({ unit: say.unit(unit) })} isNumber />
      {refused && <RefusalReasons say={say} form={form} />}
      {(photo || (accepted && exceeds(offer.quantity, accepted)) || refused) && (
        <label class="yours yard-photo">
          <b>{photo ? words.photoTaken : words.show({ giver: offer.giver })}</b>
          <input
            class="unseen"
            type="file"
            accept="image/*"
            capture="environment"
            onChange={(event) => choosePhoto(event.currentTarget)}
          />
          {photo && <PhotoPreview photo={photo} />}
          <span class="btn wide">{words.takePhoto}</span>
          <span class="hint">{yard.photos?.whoSees}</span>
        </label>
      )}
      {photo && (
        <button type="button" class="as-link" onClick={() => setPhoto(undefined)}>
          {words.removePhoto}
        </button>
      )}
      {places.length > 0 && (
        <SelectInput form={form} name="place" label={takeIn.place}>
          {renderOptions(places)}
        </SelectInput>
      )}
      <p class="yard-note">
        {words.signsFor({ party: say.name(offer.to) })} {offer.passesOwnership && words.owned}{' '}
        {refused && words.goesBack({ giver: offer.giver })}
      </p>
      {offer.needsSecond && <p class="wait">{entries.needsSecond}</p>}
      <YardSubmitButton text={words.act({ amount: accepted ? say.amount(accepted) : '' })} />
    </form>
  );
}
