// What custody's pages read from the defence log.
import {
  defenceLogView,
  findDeniedOffer,
  findRefusedRequest,
  listDecidingRules,
  listDeniedOffers,
} from '#defence/defence-log';
import type { Visit } from '#web/visit.ts';

/** A siphon attempt or a blocked offer. `party` is who was to get the material. */
export async function loadRefusedAttempt(visit: Visit, attempt: string) {
  const defence = await visit.read(defenceLogView);
  const offer = findDeniedOffer(defence, visit.viewer, attempt);
  return offer ? { ...offer, party: offer.intendedReceiver } : findRefusedRequest(defence, visit.viewer, attempt);
}

/** The latest blocked offers that count as refusals. */
export async function loadDeniedOffers(visit: Visit, asked: Parameters<typeof listDeniedOffers>[2]) {
  const { rows } = listDeniedOffers(await visit.read(defenceLogView), visit.viewer, asked);
  return rows.map((row) => ({ ...row, rules: listDecidingRules(row) }));
}
