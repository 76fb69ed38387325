// Handing over a lot, or a part of it.
import {
  BEGUN_BY, checked, Choice, exceeds, Heading, minus, options, Scale, Submit, Tick, useForm,
  type Checked, type Fields, type FormScreen, type Voice, type YardLot,
} from '../../materials/intake/screens/index.ts';

function checkOffer(say: Voice, lot: YardLot, fields: Fields): Checked {
  const { id, material, quantity: held } = lot;
  const quantity = say.read(fields['amount'], held.unit);
  const [to, hasMoved] = [fields['to'], Boolean(fields['hasMoved'])];
  // What has left is entered even if the books have less: they may be behind, or wrong.
  const tooMuch = quantity && exceeds(quantity, held) && !hasMoved ? say.words.faults.atMost(say.amount(held)) : undefined;
  const faults = { amount: quantity ? tooMuch : say.noAmount(held.unit), to: to ? undefined : say.words.faults.choose };
  const body = { to, quantity, passes: fields['ownership'] ? 'ownership-and-custody' : 'custody' };
  return checked(faults, quantity && { kind: 'offer', material, quantity, lot: id, party: to, hasMoved, body });
}

export function Offer({ lot, isOffline, ...screen }: FormScreen & { readonly lot: YardLot; readonly isOffline: boolean }) {
  const { yard, say } = screen;
  const { offer: words } = say.words;
  const { id, material, quantity: held } = lot;
  const defaults = { amount: say.number(held), hasMoved: isOffline ? 'yes' : '' };
  const form = useForm(screen, (typed) => ({ ...defaults, ...typed }), (fields) => checkOffer(say, lot, fields));
  const quantity = say.read(form.fields['amount'], held.unit);
  const rest = quantity && (exceeds(held, quantity) ? words.stays(say.amount(minus(held, quantity))) : words.allGoes);
  return (
    <form onSubmit={form.submit}>
      <Heading say={say} title={words.title} />
      <Scale form={form} label={words.amount}>{say.unit(held.unit)}</Scale>
      <p class="yard-say">{lot.location}: {say.what(lot)}. <b>{quantity && exceeds(quantity, held) ? words.tooMuch : rest}</b></p>
      <Choice form={form} name="to" label={words.to}>
        <option value="">{words.choose}</option>
        {yard.recipients.map(({ label, recipients }) => (
          <optgroup label={label}>{options(recipients.filter((one) => one.id !== lot.custodian))}</optgroup>
        ))}
      </Choice>
      <div class="field">
        {yard.actsFor.includes(lot.owner) && <Tick form={form} name="ownership" label={words.ownership} />}
        <Tick form={form} name="hasMoved" label={words.hasLeft} />
        <span class="hint">{words.hasLeftHint}</span>
      </div>
      <Submit text={quantity ? words.act(say.what({ material, quantity })) : words.title} />
      <p class="foot">
        <a href={`/yard/take-in?material=${material}&into=${id}`}>{words.addLoad}</a>
        {!isOffline && !id.startsWith(BEGUN_BY) && <a href={`/lots/${id}`}>{words.lotPage(say.label(id))}</a>}
      </p>
    </form>
  );
}
