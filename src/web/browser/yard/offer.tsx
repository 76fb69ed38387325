// The form for handing over all or part of a lot.
import {
  BEGUN_BY,
  checked,
  Choice,
  exceeds,
  Heading,
  minus,
  NAMED_NOW,
  options,
  Scale,
  Submit,
  Text,
  textFault,
  Tick,
  useForm,
  When,
  type Checked,
  type Fields,
  type Form,
  type FormScreen,
  type Screen,
  type YardLot,
} from '#custody/intake/pages/screens';
import { OpenRequest, requestTerms } from './request.tsx';

/** A handover to an outside party is hard to correct, so the keeper must say who will own the material. */
const mustChooseOwner = ({ yard }: Screen, lot: YardLot, { to = '' }: Fields): boolean =>
  yard.actsFor.includes(lot.owner) && (to === NAMED_NOW || yard.outsiders.includes(to));

function checkOffer(screen: Screen, lot: YardLot, fields: Fields): Checked {
  const { say } = screen;
  const { id, material, quantity: held } = lot;
  const quantity = say.read(fields['amount'], held.unit);
  const [to, hasMoved, when] = [fields['to'], Boolean(fields['hasMoved']), fields['when'] || undefined];
  // Material that has already left may exceed the recorded stock, because the records may be late or wrong.
  const tooMuch =
    quantity && exceeds(quantity, held) && !hasMoved && !when ? say.words.faults.atMost(say.amount(held)) : undefined;
  const newParty = to === NAMED_NOW ? (fields['newParty'] ?? '').trim() : undefined;
  const faults = {
    newParty: textFault(say, newParty),
    amount: quantity ? tooMuch : say.noAmount(held.unit),
    to: to ? undefined : say.words.faults.choose,
    ownership: mustChooseOwner(screen, lot, fields) && !fields['ownership'] ? say.words.faults.choose : undefined,
  };
  const passes = fields['ownership'] === 'yes' ? 'ownership-and-custody' : 'custody';
  const body = { to, quantity, passes, ...requestTerms(screen, lot, fields) };
  const party = newParty === undefined ? to : undefined;
  return checked(
    faults,
    quantity && { kind: 'offer', material, quantity, lot: id, party, newParty, hasMoved, when, body },
  );
}

const Ownership = ({
  say: {
    words: { offer: words },
  },
  form,
}: Pick<Screen, 'say'> & { readonly form: Form }) => (
  <Choice form={form} name="ownership" label={words.willOwn}>
    <option value="">{words.choose}</option>
    <option value="yes">{words.sold}</option>
    <option value="no">{words.onlyHeld}</option>
  </Choice>
);

export function Offer({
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
  const rest = quantity && (exceeds(held, quantity) ? words.stays(say.amount(minus(held, quantity))) : words.allGoes);
  return (
    <form onSubmit={form.submit}>
      <Heading say={say} title={words.title} />
      {lot.hold && <p class="wrong">{lot.hold}</p>}
      <Scale form={form} label={words.amount}>
        {say.unit(held.unit)}
      </Scale>
      <p class="yard-say">
        {lot.location}: {say.what(lot)}. <b>{quantity && exceeds(quantity, held) ? words.tooMuch : rest}</b>
      </p>
      <Choice form={form} name="to" label={words.to}>
        <option value="">{words.choose}</option>
        {yard.recipients.map(({ label, recipients }) => (
          <optgroup label={label}>{options(recipients.filter((one) => one.id !== lot.custodian))}</optgroup>
        ))}
        {yard.mayAdd && <option value={NAMED_NOW}>{words.newParty}</option>}
      </Choice>
      {to === NAMED_NOW && <Text form={form} name="newParty" label={words.partyName} />}
      {yard.withoutAccount?.includes(to) && <p class="hint">{words.noAccount}</p>}
      <OpenRequest yard={yard} say={say} lot={lot} form={form} />
      {mustChoose && <Ownership say={say} form={form} />}
      <div class="field">
        {yard.actsFor.includes(lot.owner) && !mustChoose && (
          <Tick form={form} name="ownership" label={words.ownership} />
        )}
        <Tick form={form} name="hasMoved" label={words.hasLeft} />
        <span class="hint">{words.hasLeftHint}</span>
      </div>
      <When form={form} summary={words.earlier} label={words.when} />
      <Submit text={quantity ? words.act(say.what({ material, quantity })) : words.title} />
      <p class="foot">
        <a href={`/yard/take-in?material=${material}&into=${id}`}>{words.addLoad}</a>
        {!isOffline && !id.startsWith(BEGUN_BY) && <a href={`/lots/${id}`}>{words.lotPage(say.label(id))}</a>}
      </p>
    </form>
  );
}
