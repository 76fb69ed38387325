// The options that a keeper sends with a ticket file, and the commands that import it.
import { IsIn, IsUUID, Matches } from 'class-validator';
import { AsList, TableAnswers } from '#community/sheets/table.commands.ts';
import { Doc, Optional } from '#validation';
import { DATE_ORDERS, DECIMAL_MARKS, FILE_UNITS, LOOKALIKES, NUMBERS, TONS, WEIGHTS } from './reading/findings.ts';
import type { AcceptedFile, TicketIntake } from './ticket-file.events.ts';

export class TicketFileOptions extends TableAnswers {
  @Doc('Id of the place where the loads are.')
  @IsUUID()
  readonly place!: string;

  @Doc('Id of the party that holds the loads. By default, the party whose place it is.')
  @Optional()
  @IsUUID()
  readonly custodian?: string;

  @Doc('Id of the party that owns the loads. By default, the community.')
  @Optional()
  @IsUUID()
  readonly owner?: string;

  @Doc('The decimal mark, for amounts such as `1.250` that can be read in two ways.')
  @Optional()
  @IsIn(DECIMAL_MARKS)
  readonly decimal?: (typeof DECIMAL_MARKS)[number];

  @Doc('The order of day and month, for dates such as `04/05/2026`.')
  @Optional()
  @IsIn(DATE_ORDERS)
  readonly dates?: (typeof DATE_ORDERS)[number];

  @Doc(
    'The unit of amounts that have none. Pounds (`LBR`), short tons (`STN`) and long tons (`LTN`) are recorded in kilograms.',
  )
  @Optional()
  @IsIn(FILE_UNITS)
  readonly unit?: (typeof FILE_UNITS)[number];

  @Doc('What the file means by “ton”: a metric, short or long one.')
  @Optional()
  @IsIn(TONS)
  readonly ton?: (typeof TONS)[number];

  @Doc('Whether each line has a net weight, or one of a vehicle’s two weighings.')
  @Optional()
  @IsIn(WEIGHTS)
  readonly weights?: (typeof WEIGHTS)[number];

  @Doc('Whether a column such as “No.” holds ticket numbers or only counts rows.')
  @Optional()
  @IsIn(NUMBERS)
  readonly numbers?: (typeof NUMBERS)[number];

  @Doc('`skip` leaves out lines that have a remark, or nothing, instead of any amount. Their faults have `isRemark`.')
  @Optional()
  @IsIn(['skip'])
  readonly remarks?: 'skip';

  @Doc(
    'For lines that partly match a load on record, such as by number and day, or by all but the amount: `same` skips them, `separate` records them too.',
  )
  @Optional()
  @IsIn(LOOKALIKES)
  readonly lookalikes?: (typeof LOOKALIKES)[number];

  @Doc('A line for which the opposite of `lookalikes` is true. Repeatable.')
  @Optional()
  @AsList()
  @Matches(/^\d{1,6}$/, { each: true, message: 'except must be a line number' })
  readonly except?: readonly string[];

  @Doc(
    '`CODE=LOT` puts a material’s loads into that heap, `CODE=new` into a new one. The default, `CODE=none`, keeps them apart. Repeatable.',
  )
  @Optional()
  @AsList()
  @Matches(/^[a-z0-9-]{1,64}=(new|none|[0-9a-f-]{36})$/, {
    each: true,
    message: 'heap must be a material code, "=" and a lot id, "new" or "none"',
  })
  readonly heap?: readonly string[];

  @Doc(
    '`TEXT=CODE` matches a name in the file to a material, and is remembered. `TEXT=-` leaves its lines out this time. Repeatable.',
  )
  @Optional()
  @AsList()
  @Matches(/^.{0,410}=[a-z0-9-]{1,64}$/, {
    each: true,
    message: 'material must be a name from the file, "=" and a material code',
  })
  readonly material?: readonly string[];

  @Doc(
    '`TEXT=NAME` records a source under another name, and is remembered. `=NAME` applies to lines without a source. Repeatable.',
  )
  @Optional()
  @AsList()
  @Matches(/^.{0,200}=(?=.*\S)[^=]{1,200}$/, {
    each: true,
    message: 'source must be a name from the file, "=" and the name to record',
  })
  readonly source?: readonly string[];

  @Doc(
    'For loads dated before their heap’s last count or opening stock. `LOT=yes`: they had gone into it, so it keeps the counted amount, and the count’s difference changes. ' +
      '`LOT=no`: they are added to it. `ask`: refuse the file until each such heap has an answer. The default is `yes` for a count, and `no` for opening stock. Repeatable.',
  )
  @Optional()
  @AsList()
  @Matches(/^(ask|[0-9a-f-]{36}=(yes|no))$/, {
    each: true,
    message: 'inCount must be "ask", or a lot id, "=" and "yes" or "no"',
  })
  readonly inCount?: readonly string[];

  @Doc('Confirms that unusually large amounts are right.')
  @Optional()
  @IsIn(['true', 'false'])
  readonly confirmed?: 'true' | 'false';
}

export class StageTickets {
  readonly intakes!: readonly TicketIntake[];
}

export class AcceptTicketFile {
  readonly file!: AcceptedFile;
  /** One intake of each material, to check against the protocols. */
  readonly samples!: readonly TicketIntake[];
}

/** Records the file's next batch of tickets. */
export class RecordTickets {
  readonly file!: string;
}
