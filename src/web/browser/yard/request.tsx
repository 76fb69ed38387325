// Shows the recipient's open request, and asks whether a load counts towards it.
import {
  areAlike,
  Choice,
  exceeds,
  isSome,
  minus,
  type Fields,
  type Form,
  type Screen,
  type YardLot,
  type YardRequest,
} from '#custody/intake/pages/screens';

/** Returns undefined if the request names a lot instead of a quantity, or if the units are incompatible. */
const stillToSend = ({ quantity, sent }: YardRequest) =>
  quantity && sent.every(({ unit }) => areAlike(unit, quantity.unit)) ? sent.reduce(minus, quantity) : undefined;

/** Finds the oldest request that the lot can fill. By default it stays open until a load covers the remainder. */
function served({ yard, say }: Screen, lot: YardLot, fields: Fields) {
  const request = yard.requests.find(
    (one) => one.party === fields['to'] && one.material === lot.material && (one.lot ?? lot.id) === lot.id,
  );
  if (!request) return undefined;
  const [wanted, load] = [
    request.lot ? lot.quantity : stillToSend(request),
    say.read(fields['amount'], lot.quantity.unit),
  ];
  const isCovered = wanted && load && areAlike(wanted.unit, load.unit) && !exceeds(wanted, load);
  const field = `request-${request.id}`;
  return { request, wanted, field, answer: fields[field] ?? (isCovered ? 'last' : 'more') };
}

export function requestTerms(screen: Screen, lot: YardLot, fields: Fields) {
  const found = served(screen, lot, fields);
  return found && found.answer !== 'apart' ? { request: found.request.id, moreToCome: found.answer === 'more' } : {};
}

export function OpenRequest({ lot, form, ...screen }: Screen & { readonly lot: YardLot; readonly form: Form }) {
  const found = served(screen, lot, form.fields);
  if (!found) return null;
  const {
    say,
    say: {
      words: { request: words },
    },
  } = screen;
  const {
    request: { party, material, quantity, sent },
    wanted,
    field,
    answer,
  } = found;
  return (
    <>
      <p class="yard-note">
        {quantity ? words.asked(say.name(party), say.what({ material, quantity })) : words.askedForLot(say.name(party))}
        {sent.length > 0 && wanted && isSome(wanted) && <b> {words.wanted(say.amount(wanted))}</b>}
      </p>
      <Choice form={{ ...form, fields: { [field]: answer } }} name={field} label={words.counts}>
        {(['more', 'last', 'apart'] as const).map((one) => (
          <option value={one}>{words[one]}</option>
        ))}
      </Choice>
    </>
  );
}
