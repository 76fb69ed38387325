// The fields of a submitted count sheet, and the command that they become.
import { readEach } from '#web/kit/all-faults.ts';
import { IsBoolean, IsInt, IsObject, IsUUID, Min } from 'class-validator';
import { CountPlace } from '#custody/counts/count.commands.ts';
import { findLotUnchecked, custodyRejections, type CustodyTables } from '#custody';
import { edgeRejections } from '#http';
import { IsInstant, Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { defined } from '#kernel';

export const LOTS_PER_SHEET = 100;

export class FilledCount {
  @IsUUID()
  readonly place!: string;

  @IsInstant()
  readonly occurredAt!: string;

  @IsInt()
  @Min(1)
  readonly sheet!: number;

  /** True if another sheet follows. */
  @Optional()
  @IsBoolean()
  readonly hasNext?: boolean;

  /** The id of the count recorded from the last filled-in sheet. */
  @Optional()
  @IsUUID()
  readonly previous?: string;

  /** The typed amounts, by lot id. */
  @Optional()
  @IsObject()
  readonly amounts?: Readonly<Record<string, unknown>>;
}

/**
 * The URL to go to after a count sheet is recorded: the next sheet, or else the result. Every sheet uses the first
 * sheet's time, so that all of them page through the same list of lots.
 */
export function pathAfterSheet({ place, occurredAt, sheet, hasNext }: FilledCount, count: string | undefined): string {
  if (!hasNext) return `/counts/${count}`;
  return `/counts/new?${new URLSearchParams({ place, occurredAt, sheet: String(sheet + 1), ...defined({ previous: count }) })}`;
}

export function toCountPlaceCommand(
  visit: Visit,
  tables: CustodyTables,
  { place, occurredAt, amounts = {} }: FilledCount,
): CountPlace {
  if (Object.keys(amounts).length > LOTS_PER_SHEET) throw edgeRejections.ListTooLong({ longest: LOTS_PER_SHEET });
  const lots = readEach(Object.entries(amounts), ([lot, typed]) => {
    const row = findLotUnchecked(tables, lot);
    if (!row) throw custodyRejections.NoSuchLot();
    return {
      lot,
      quantity: parseTypedQuantity(visit, `amounts.${lot}`, typeof typed === 'string' ? typed : '', row.unit),
    };
  });
  return Object.assign(new CountPlace(), { place, occurredAt, lots });
}
