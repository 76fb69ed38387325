// Clauses as proposals state them.
import { ArrayMaxSize, ArrayMinSize, ArrayUnique, Equals, IsArray, IsBoolean, IsIn, IsInt, IsUUID, Matches, Max, Min, registerDecorator, ValidateBy } from 'class-validator';
import { JSONSchema } from 'class-validator-jsonschema';
import { ROLES, type Allocation, type BarrierResponse, type CertifiedKeeper, type ClauseKind, type Dwell, type Mandate, type Quota, type Reporting, type Role, type TwoPerson, type Untouchable } from '../../community/index.ts';
import { StatedDuration, StatedFraction } from '../../community/shared-commands/index.ts';
import { AMOUNT, isUuid, msOfDuration, type Duration, type Quantity } from '../../kernel/index.ts';
import { IsText, ListOf, Nested, Optional } from '../../validation/index.ts';

export const CODE = /^[a-z0-9][a-z0-9-]{0,63}$/;
const MOST_LISTED = 500;

/** One word that means all, or a list of 1 to 500 different entries. */
export function IsAllOrListOf(all: string, each: { readonly is: (text: unknown) => boolean; readonly schema: object; readonly words: string }) {
  return (target: object, property: string): void => {
    const items = { type: 'array', minItems: 1, maxItems: MOST_LISTED, uniqueItems: true, items: each.schema };
    JSONSchema({ oneOf: [{ type: 'string', enum: [all] }, items] } as never)(target, property);
    registerDecorator({
      name: 'isAllOrListOf',
      target: target.constructor,
      propertyName: property,
      validator: {
        validate: (value: unknown) =>
          value === all ||
          (Array.isArray(value) && value.length > 0 && value.length <= MOST_LISTED && new Set(value).size === value.length && value.every(each.is)),
        defaultMessage: () => `${property} must be "${all}" or a list of ${each.words}, 1 to ${MOST_LISTED} of them, none twice`,
      },
    });
  };
}

export const MATERIALS = { is: (text: unknown) => typeof text === 'string' && CODE.test(text), schema: { type: 'string', pattern: CODE.source }, words: 'codes of materials' };
export const PARTIES = { is: isUuid, schema: { type: 'string', format: 'uuid' }, words: 'PartyIds' };

const ID = { message: 'id must be lower-case letters, digits and hyphens, at most 64' };

/** A list of PartyIds, none twice. */
export const IsParties = (): PropertyDecorator => (target, property) => {
  for (const decorator of [IsArray(), ArrayMaxSize(MOST_LISTED), ArrayUnique(), IsUUID(undefined, { each: true })]) decorator(target, property);
};

/** What clauses of every kind say. */
class OnMaterials {
  /** Names the clause within its protocol. */
  @Matches(CODE, ID)
  readonly id!: string;

  /** Codes of the catalogue, or `all`. */
  @IsAllOrListOf('all', MATERIALS)
  readonly materials!: readonly string[] | 'all';
}

export class StatedMandate implements Mandate {
  /** PartyId that is free … */
  @IsUUID()
  readonly party!: string;

  /** … while the protocol of this code is in force. */
  @Matches(CODE, { message: 'protocol must be lower-case letters, digits and hyphens, at most 64' })
  readonly protocol!: string;
}

const MASSES = ['KGM', 'TNE', 'GRM'] as const;

export class StatedMass implements Quantity {
  /** Plain decimal text, up to 15 digits before and 9 after the point. */
  @Matches(AMOUNT, { message: 'amount must be a plain decimal text' })
  readonly amount!: string;

  /** Kilogram, tonne or gram. */
  @IsIn(MASSES)
  readonly unit!: (typeof MASSES)[number];
}

/** A length of time from a minute to 366 days. */
const IsLasting = (): PropertyDecorator => {
  const isLasting = (value: unknown): boolean => {
    const ms = msOfDuration((value ?? {}) as Duration);
    return ms >= 60_000 && ms <= msOfDuration({ days: 366 });
  };
  const within = ValidateBy({ name: 'isLasting', validator: { validate: isLasting, defaultMessage: () => '$property must be a time from 1 minute to 366 days' } });
  return (target, property) => {
    for (const decorator of [Nested(() => StatedDuration), within]) decorator(target, property);
  };
};

/** What a party and its declared affiliates may take together. */
export class StatedQuota implements Quota {
  /** PartyId of a registered party. */
  @IsUUID()
  readonly party!: string;

  @Nested(() => StatedMass)
  readonly quantity!: StatedMass;

  /** Within any time of this length. */
  @IsLasting()
  readonly window!: StatedDuration;
}

export class UntouchableClause extends OnMaterials implements Untouchable {
  @Equals('untouchable')
  readonly kind!: 'untouchable';

  /** PartyIds that the clause binds, or `all-external`. */
  @IsAllOrListOf('all-external', PARTIES)
  readonly parties!: readonly string[] | 'all-external';

  /** PartyIds that this clause leaves free. */
  @Optional()
  @IsParties()
  readonly exceptions: readonly string[] = [];

  /** PartyIds that may take custody of what they carry, and never ownership. */
  @Optional()
  @IsParties()
  readonly carriers?: readonly string[];

  /** Parties that are free while another protocol is in force. */
  @Optional()
  @ListOf(() => StatedMandate, 100)
  readonly mandates?: readonly StatedMandate[];

  /** Parties that may take over so much within a time, and no more. */
  @Optional()
  @ListOf(() => StatedQuota, 50)
  readonly quotas?: readonly StatedQuota[];
}

/** Who may take the materials over, at intake and from somebody else. */
export class CertifiedKeeperClause extends OnMaterials implements CertifiedKeeper {
  @Equals('certified-keeper')
  readonly kind!: 'certified-keeper';

  /** The person who takes it over has one of these. */
  @IsArray()
  @ArrayMinSize(1)
  @ArrayUnique()
  @IsIn(ROLES, { each: true })
  readonly roles!: readonly Role[];

  /** PartyIds that take over through whom they like. */
  @Optional()
  @IsParties()
  readonly exceptions?: readonly string[];
}

/** What passes from hand to hand is confirmed by a second person first. */
export class TwoPersonClause extends OnMaterials implements TwoPerson {
  @Equals('two-person')
  readonly kind!: 'two-person';

  /** Role of the second person. */
  @IsIn(ROLES)
  readonly second!: Role;
}

/** How long the materials may stay with somebody. */
export class DwellClause extends OnMaterials implements Dwell {
  @Equals('dwell')
  readonly kind!: 'dwell';

  @IsLasting()
  readonly longest!: StatedDuration;

  /** PartyIds with whom they may stay. */
  @Optional()
  @IsParties()
  readonly exceptions?: readonly string[];
}

/** What who holds or gets the materials has to report, again and again. */
export class ReportingClause extends OnMaterials implements Reporting {
  @Equals('reporting')
  readonly kind!: 'reporting';

  /** What is to be reported, in words. */
  @IsText(1000)
  readonly report!: string;

  @IsLasting()
  readonly every!: StatedDuration;

  /** Who is overdue gets no more of the materials until it has reported. */
  @Optional()
  @IsBoolean()
  readonly closes?: boolean;

  /** PartyIds that need not report. */
  @Optional()
  @IsParties()
  readonly exceptions?: readonly string[];
}

export class StatedShare {
  /** PartyId, or the code of a purpose that an offer names. */
  @Matches(/^[a-z0-9][a-z0-9-]{0,63}$/, { message: 'to must be a PartyId, or lower-case letters, digits and hyphens, at most 64' })
  readonly to!: string;

  @Nested(() => StatedFraction)
  readonly share!: StatedFraction;
}

/** To whom or for what the community gives the materials away: at most so much of what comes in. */
export class AllocationClause extends OnMaterials implements Allocation {
  @Equals('allocation')
  readonly kind!: 'allocation';

  /** Who and what is not listed gets nothing. */
  @ListOf(() => StatedShare, 100)
  readonly shares!: readonly StatedShare[];

  /** What came in during so many days is shared out, today included. */
  @IsInt()
  @Min(1)
  @Max(366)
  readonly days!: number;
}

export class StatedClosure {
  /** So many refused requests of one party … */
  @IsInt()
  @Min(1)
  @Max(100)
  readonly attempts!: number;

  /** … within such a time … */
  @IsLasting()
  readonly within!: StatedDuration;

  /** … close the materials to it for so long. */
  @IsLasting()
  readonly lasting!: StatedDuration;
}

const SaysSomething = (): PropertyDecorator =>
  ValidateBy({
    name: 'saysSomething',
    validator: {
      validate: (_, { object = {} } = {} as never) => 'closes' in object && object.closes !== undefined ? true : 'hands' in object && object.hands !== undefined,
      defaultMessage: () => 'the clause must say closes, hands, or both',
    },
  });

/** How the materials are closed when somebody tries to get them out. */
export class BarrierResponseClause extends OnMaterials implements BarrierResponse {
  @Equals('barrier-response')
  @SaysSomething()
  readonly kind!: 'barrier-response';

  @Optional()
  @Nested(() => StatedClosure)
  readonly closes?: StatedClosure;

  /** While a barrier keeps the materials in, who takes them over has one of these. */
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayUnique()
  @IsIn(ROLES, { each: true })
  readonly hands?: readonly Role[];
}

/** By kind. */
export const CLAUSES: Readonly<Record<ClauseKind, new () => object>> = {
  allocation: AllocationClause,
  'barrier-response': BarrierResponseClause,
  'certified-keeper': CertifiedKeeperClause,
  dwell: DwellClause,
  reporting: ReportingClause,
  'two-person': TwoPersonClause,
  untouchable: UntouchableClause,
};
