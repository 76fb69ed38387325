// Shows the recipient's open request, and asks whether a load counts towards it.
import {
  areCompatibleUnits,
  SelectInput,
  exceeds,
  isAboveZero,
  minus,
  type Fields,
  type Form,
  type Screen,
  type YardLot,
  type YardRequest,
} from '#web/pages/custody/intake/screens';

/**
 * How much of a request is still to be delivered. Returns undefined if the request names a lot instead of a quantity,
 * or if the units are incompatible.
 */
const outstandingQuantity = ({ quantity, sent }: YardRequest) =>
  quantity && sent.every(({ unit }) => areCompatibleUnits(unit, quantity.unit))
    ? sent.reduce(minus, quantity)
    : undefined;

/**
 * Finds the recipient's oldest open request that this lot can fill. Unless the keeper chooses otherwise, the request is
 * closed only if this load covers all that is still wanted.
 */
function matchRequest({ yard, say }: Screen, lot: YardLot, fields: Fields) {
  const request = yard.requests.find(
    (one) => one.party === fields['to'] && one.material === lot.material && (one.lot ?? lot.id) === lot.id,
  );
  if (!request) return undefined;
  const wanted = request.lot ? lot.quantity : outstandingQuantity(request);
  const load = say.read(fields['amount'], lot.quantity.unit);
  const isCovered = wanted && load && areCompatibleUnits(wanted.unit, load.unit) && !exceeds(wanted, load);
  const field = `request-${request.id}`;
  return { request, wanted, field, answer: fields[field] ?? (isCovered ? 'last' : 'more') };
}

export function requestFieldsOfOffer(screen: Screen, lot: YardLot, fields: Fields) {
  const found = matchRequest(screen, lot, fields);
  return found && found.answer !== 'apart' ? { request: found.request.id, moreToCome: found.answer === 'more' } : {};
}

export function OpenRequestField({ lot, form, ...screen }: Screen & { readonly lot: YardLot; readonly form: Form }) {
  const found = matchRequest(screen, lot, form.fields);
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
        {quantity
          ? words.asked({ party: say.name(party), goods: say.what({ material, quantity }) })
          : words.askedForLot({ party: say.name(party) })}
        {sent.length > 0 && wanted && isAboveZero(wanted) && <b> {words.wanted({ amount: say.amount(wanted) })}</b>}
      </p>
      <SelectInput form={{ ...form, fields: { [field]: answer } }} name={field} label={words.counts}>
        {(['more', 'last', 'apart'] as const).map((one) => (
          <option value={one}>{words[one]}</option>
        ))}
      </SelectInput>
    </>
  );
}
