// Turns a yard entry into ordinary commands. Their ids derive from the entry's key, so resending it is harmless.
import { findMeant, type NameAnswer } from '#web/kit/typed-name.ts';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { findLotUnchecked, materialCustodyView } from '#custody';
import { loadPartyNames } from '../names/known-names.ts';
import { TakeInLoad } from '#custody/intake/intake.commands.ts';
import { RecordHandover } from '#custody/recorded-handovers/recorded-handover.commands.ts';
import { toValidatedCommand, type Acting, type Commands, type Views } from '#http';
import { commandIdOfRequest, defined, derivedId, Rejection } from '#kernel';
import type { Forms } from '#web/forms.ts';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import type { Visit } from '#web/visit.ts';
import type { Visits } from '#web/visits.ts';
import { ownerOfNewPlace, type InlineRegistration } from '../lots/inline-registration.ts';
import { refuseIfOnHold } from '../lots/refused-buyers.ts';
import { isRecordedOnBehalf } from '../recorded-handovers/handover-options.ts';
import { TEMPORARY_LOT_PREFIX, type Draft } from './screens/index.ts';

export interface RecordingContext {
  readonly visit: Visit;
  readonly acting: Acting;
  readonly commands: Commands;
  readonly visits: Visits;
  readonly views: Views;
  readonly adding: InlineRegistration;
  readonly forms: Forms;
  /** The people from whom the keeper took the entry over. */
  readonly earlierKeepers?: readonly string[] | undefined;
  /** What the entry's new name means. A posted form has the answer among its fields instead. */
  readonly answer?: NameAnswer;
}

export type DatedDraft = Draft & { readonly occurredAt?: string };

/**
 * A request may be settled while a yard entry waits on the phone. After these rejections, the load is offered again
 * without the request.
 * `IdempotencyKeyReused` means that the phone has resent such an entry, whose key was already used by that second
 * offer.
 */
const WORTH_TRYING_WITHOUT_REQUEST = ['RequestSettled', 'RequestBeingAnswered', 'IdempotencyKeyReused'];

export async function validateAndRun(
  commandClass: new () => object,
  body: object,
  { acting, commands, visits }: RecordingContext,
  commandId = acting.commandId,
) {
  const command = await toValidatedCommand(commandClass, defined(body));
  const { position } = await commands.run(command, { ...acting, commandId });
  await visits.waitForViews({ position });
  return { id: derivedId(commandId), position };
}

export const occurredAtOf = ({ when, occurredAt }: DatedDraft, { visit }: RecordingContext): string | undefined =>
  parseTypedTime(visit, when) ?? occurredAt;

export function lotIdOf({ lot }: Draft, recording: RecordingContext): string | undefined {
  if (!lot?.startsWith(TEMPORARY_LOT_PREFIX)) return lot;
  const key = lot.slice(TEMPORARY_LOT_PREFIX.length);
  const senders = recording.earlierKeepers ?? [];
  const earlier = senders.map((keeper) => commandIdOfRequest(keeper, key));
  const recorded = earlier.find((commandId) => recording.forms.isRepeat({ ...recording.acting, commandId }));
  return derivedId(recorded ?? commandIdOfRequest(recording.acting.actor, key));
}

/**
 * Returns the id of the entry's place, and registers the place if it is new. An existing place with the same name is
 * reused, because several offline entries may name the same new place.
 */
async function resolveEntryPlace(
  { body, newPlace }: DatedDraft,
  { visit, acting, adding }: RecordingContext,
): Promise<unknown> {
  const facility = visit.people.party.get(String(body['place']));
  if (facility) return adding.findOrAddPlace(visit, acting, facility.name, facility.key);
  if (newPlace === undefined) return body['place'];
  const host = ownerOfNewPlace(visit, { custodian: String(body['custodian']), owner: String(body['owner']) });
  return adding.findOrAddPlace(visit, acting, newPlace, host);
}

/** A handover to somebody without an account is recorded as complete, rather than as an offer. */
async function offerOrRecordHandover(
  command: { readonly lot: unknown },
  { body, newParty }: DatedDraft,
  recording: RecordingContext,
) {
  const { visit, acting, adding, answer } = recording;
  const chosen = String(body['to']);
  const row = findLotUnchecked(await visit.read(materialCustodyView), String(command.lot));
  const isNew = newParty !== undefined && !findMeant(visit, await loadPartyNames(visit), newParty, answer);
  if (row && isNew) await refuseIfOnHold(visit, row);
  const to = await adding.resolveRecipient(visit, acting, { to: chosen, ...defined({ newParty }) }, answer);
  if (!body['request'])
    return validateAndRun(
      isRecordedOnBehalf(visit, chosen, to) ? RecordHandover : OfferCustody,
      { ...command, to },
      recording,
    );
  try {
    return await validateAndRun(OfferCustody, command, recording);
  } catch (error) {
    if (!(error instanceof Rejection) || !WORTH_TRYING_WITHOUT_REQUEST.includes(error.name)) throw error;
    return validateAndRun(OfferCustody, { ...command, request: undefined, moreToCome: undefined }, recording);
  }
}

/** Runs the commands for a yard entry. @throws Rejection if a command is rejected */
export async function recordEntry(entry: DatedDraft, recording: RecordingContext) {
  const { kind, body, newMaterial } = entry;
  const { visit, acting, adding, answer } = recording;
  const occurredAt = occurredAtOf(entry, recording);
  const lot = lotIdOf(entry, recording);
  const material = newMaterial && (await adding.findOrAddMaterial(visit, acting, newMaterial, answer));
  const command = { ...body, ...defined({ material }), place: await resolveEntryPlace(entry, recording), occurredAt };
  if (kind === 'intake') return validateAndRun(TakeInLoad, { ...command, into: lot }, recording);
  return kind === 'offer'
    ? offerOrRecordHandover({ ...command, lot }, entry, recording)
    : validateAndRun(AcceptOffer, { ...command, lot }, recording);
}
