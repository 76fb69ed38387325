// The fields of the handover forms, and the commands that they become.
import { IntersectionType, OmitType, PickType } from '@nestjs/mapped-types';
import { IsIn, Matches } from 'class-validator';
import { AcceptOffer, OfferCustody } from '#custody/lots/lot.commands.ts';
import { RequestMaterial } from '#custody/lots/request.commands.ts';
import { MATERIAL_CODE } from '#custody/lot-state/material-code.commands.ts';
import type { TransferRow } from '#custody';
import { AMOUNT, compare, defined, isPositive, UNITS, type Unit } from '#kernel';
import { IsText, Optional } from '#validation';
import { readAll } from '#web/kit/all-faults.ts';
import { toAmountField, parseTypedQuantity } from '#web/kit/amount.tsx';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import type { Visit } from '#web/visit.ts';
import { findHeapAmount, type Folds } from '../lots/heap-amount.ts';
import { ChosenRecipient } from '../lots/inline-registration.ts';

export class FilledOffer extends IntersectionType(
  OmitType(OfferCustody, ['to', 'quantity', 'occurredAt', 'moreToCome', 'loan'] as const),
  ChosenRecipient,
) {
  @Optional()
  @IsIn(['more'])
  readonly afterwards?: 'more';

  @Optional()
  @Matches(AMOUNT)
  readonly held?: string;

  @Optional()
  @Matches(AMOUNT)
  readonly wanted?: string;

  @Optional()
  @IsText(40)
  readonly amount?: string;

  @IsIn(UNITS)
  readonly unit!: Unit;

  @Optional()
  @IsText(40)
  readonly when?: string;
}

export class FilledArrival extends PickType(AcceptOffer, ['transfer', 'place', 'location', 'evidence'] as const) {
  @IsText(40)
  readonly arrived!: string;

  @Optional()
  @IsText(40)
  readonly refused?: string;

  @Optional()
  @IsText(80)
  readonly why?: string;

  @Optional()
  @IsText(900)
  readonly note?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;
}

export class FilledRequest extends PickType(RequestMaterial, ['party', 'purpose'] as const) {
  @Matches(MATERIAL_CODE)
  readonly material!: string;

  @IsText(40)
  readonly amount!: string;

  @IsIn(UNITS)
  readonly unit!: Unit;
}

export function toOfferCommand(visit: Visit, filled: FilledOffer, folds: Folds): OfferCustody {
  const { amount, unit, when, afterwards, held, wanted, newParty: _, ...terms } = filled;
  const quantity = amount === undefined ? undefined : parseTypedQuantity(visit, 'amount', amount, unit);
  const occurredAt = parseTypedTime(visit, when);
  const isShort = held && wanted && compare(quantity ?? { amount: held, unit }, { amount: wanted, unit }) < 0;
  const moreToCome = afterwards || isShort ? true : undefined;
  return Object.assign(
    new OfferCustody(),
    terms,
    defined({ quantity: quantity ?? findHeapAmount(folds, terms.lot, occurredAt), moreToCome, occurredAt }),
  );
}

/**
 * Parses the typed amounts that arrived and were refused. `arrived` is left out if its field still shows the offered
 * amount.
 */
export function parseArrivalAmounts(
  visit: Visit,
  offer: TransferRow,
  arrived: string | undefined,
  refused: string | undefined,
) {
  const { amount, unit } = offer;
  const isEdited = arrived && arrived !== toAmountField(visit, amount);
  const typed = readAll({
    arrived: () => (isEdited ? parseTypedQuantity(visit, 'arrived', arrived, unit) : undefined),
    part: () => (refused ? parseTypedQuantity(visit, 'refused', refused, unit) : undefined),
  });
  return defined({ arrived: typed.arrived, refused: typed.part && isPositive(typed.part) ? typed.part : undefined });
}

export function toAcceptOfferCommand(visit: Visit, offer: TransferRow, filled: FilledArrival): AcceptOffer {
  const { transfer, why, note, evidence, place, location, when } = filled;
  const amounts = parseArrivalAmounts(visit, offer, filled.arrived, filled.refused);
  const reason = [amounts.refused && why, note].filter(Boolean).join(': ') || undefined;
  const where = location === undefined ? defined({ place }) : { location };
  const details = defined({ reason, evidence, occurredAt: parseTypedTime(visit, when) });
  return Object.assign(new AcceptOffer(), { lot: offer.lot, transfer, ...amounts, ...where, ...details });
}

export const toRequestMaterialCommand = (visit: Visit, { amount, unit, ...asked }: FilledRequest): RequestMaterial =>
  Object.assign(new RequestMaterial(), asked, { quantity: parseTypedQuantity(visit, 'amount', amount, unit) });
