// The form for handing over all or part of a lot.
import {
  TEMPORARY_LOT_PREFIX,
  toCheckResult,
  SelectInput,
  exceeds,
  YardScreenHeading,
  minus,
  NEW_NAME_OPTION,
  renderOptions,
  AmountInput,
  YardSubmitButton,
  TextInput,
  validateText,
  CheckboxInput,
  useForm,
  BackdateInput,
  type CheckResult,
  type Fields,
  type Form,
  type FormScreen,
  type Screen,
  type YardLot,
} from '#web/pages/custody/intake/screens';
import { ForeseenRefusal } from './foreseen.tsx';
import { OpenRequestField, requestFieldsOfOffer } from './request.tsx';

/**
 * The keeper must say who will own the material. A handover to an outside party is hard to correct, and one to a member
 * counts towards their ration only if they keep it.
 */
const mustChooseOwner = ({ yard }: Screen, lot: YardLot, { to = '' }: Fields): boolean =>
  yard.actsFor.includes(lot.owner) &&
  (to === NEW_NAME_OPTION ||
    yard.outsiders.includes(to) ||
    yard.recipients.some(({ isMembers, recipients }) => isMembers && recipients.some(({ id }) => id === to)));

const passesOf = ({ ownership }: Fields) => (ownership === 'yes' ? 'ownership-and-custody' : 'custody');

function checkOffer(screen: Screen, lot: YardLot, fields: Fields): CheckResult {
  const { say } = screen;
  const { id, material, quantity: held } = lot;
  const quantity = say.read(fields['amount'], held.unit);
  const to = fields['to'];
  const hasMoved = Boolean(fields['hasMoved']);
  const when = fields['when'] || undefined;
  // Material that has already left may exceed the recorded stock, because the records may be late or wrong.
  const tooMuch =
    quantity && exceeds(quantity, held) && !hasMoved && !when
      ? say.words.faults.atMost({ amount: say.amount(held) })
      : undefined;
  const newParty = to === NEW_NAME_OPTION ? (fields['newParty'] ?? '').trim() : undefined;
  const faults = {
    newParty: validateText(say, newParty),
    amount: quantity ? tooMuch : say.noAmount(fields['amount'], held.unit),
    to: to ? undefined : say.words.faults.choose,
    ownership: mustChooseOwner(screen, lot, fields) && !fields['ownership'] ? say.words.faults.choose : undefined,
  };
  const body = { to, quantity, passes: passesOf(fields), ...requestFieldsOfOffer(screen, lot, fields) };
  const party = newParty === undefined ? to : undefined;
  return toCheckResult(
    faults,
    quantity && { kind: 'offer', material, quantity, lot: id, party, newParty, hasMoved, when, body },
  );
}

const OwnershipChoice = ({
  say: {
    words: { offer: words },
  },
  form,
}: Pick<Screen, 'say'> & { readonly form: Form }) => (
  <SelectInput form={form} name="ownership" label={words.willOwn}>
    <option value="">{words.choose}</option>
    <option value="yes">{words.sold}</option>
    <option value="no">{words.onlyHeld}</option>
  </SelectInput>
);

export function OfferForm({
  lot,
  isOffline,
  ...screen
}: FormScreen & { readonly lot: YardLot; readonly isOffline: boolean }) {
  const { yard, say } = screen;
  const { offer: words } = say.words;
  const { id, material, quantity: held } = lot;
  const defaults = { amount: say.number(held), hasMoved: isOffline ? 'yes' : '' };
  const form = useForm(
    screen,
    (typed) => ({ ...defaults, ...typed }),
    (fields) => checkOffer(screen, lot, fields),
  );
  const quantity = say.read(form.fields['amount'], held.unit);
  const to = form.fields['to'] ?? '';
  const mustChoose = mustChooseOwner(screen, lot, form.fields);
  const rest =
    quantity && (exceeds(held, quantity) ? words.stays({ amount: say.amount(minus(held, quantity)) }) : words.allGoes);
  return (
    <form onSubmit={form.submit}>
      <YardScreenHeading say={say} title={words.title} />
      {lot.hold && <p class="wrong">{lot.hold}</p>}
      {lot.warning && <p class="wrong">{lot.warning}</p>}
      <AmountInput form={form} label={words.amount}>
        {say.unit(held.unit)}
      </AmountInput>
      <p class="yard-say">
        {lot.location}: {say.what(lot)}. <b>{quantity && exceeds(quantity, held) ? words.tooMuch : rest}</b>
      </p>
      <SelectInput form={form} name="to" label={words.to}>
        <option value="">{words.choose}</option>
        {yard.recipients.map(({ label, recipients }) => (
          <optgroup label={label}>{renderOptions(recipients.filter((one) => one.id !== lot.custodian))}</optgroup>
        ))}
        {yard.mayAdd && <option value={NEW_NAME_OPTION}>{words.newParty}</option>}
      </SelectInput>
      {to === '' && yard.notListed && (
        <p class="hint">
          <a href={yard.notListed.href}>{yard.notListed.text}</a>
        </p>
      )}
      {to === NEW_NAME_OPTION && <TextInput form={form} name="newParty" label={words.partyName} />}
      {!isOffline && !id.startsWith(TEMPORARY_LOT_PREFIX) && (
        <ForeseenRefusal
          key={id}
          lot={id}
          fields={{ ...form.fields, unit: held.unit, passes: passesOf(form.fields) }}
        />
      )}
      {yard.withoutAccount?.includes(to) && <p class="hint">{words.noAccount}</p>}
      <OpenRequestField yard={yard} say={say} lot={lot} form={form} />
      {mustChoose && <OwnershipChoice say={say} form={form} />}
      <div class="field">
        {yard.actsFor.includes(lot.owner) && !mustChoose && (
          <CheckboxInput form={form} name="ownership" label={words.ownership} />
        )}
        <CheckboxInput form={form} name="hasMoved" label={words.hasLeft} />
        <span class="hint">{words.hasLeftHint}</span>
      </div>
      <BackdateInput yard={yard} form={form} summary={words.earlier} label={words.when} />
      <YardSubmitButton text={quantity ? words.act({ goods: say.what({ material, quantity }) }) : words.title} />
      <p class="foot">
        <a href={`/yard/take-in?material=${material}&into=${id}`}>
          {lot.quantity.unit === 'H87' ? words.addThings : words.addLoad}
        </a>
        {!isOffline && !id.startsWith(TEMPORARY_LOT_PREFIX) && (
          <>
            <a href={`/lots/${id}/loan`}>{words.lend}</a>
            <a href={`/lots/${id}`}>{words.lotPage({ number: say.label(id) })}</a>
          </>
        )}
      </p>
    </form>
  );
}
