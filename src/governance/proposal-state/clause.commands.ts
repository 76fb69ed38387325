// Validation classes for the clauses in a proposal.
import {
  ArrayMaxSize,
  ArrayMinSize,
  ArrayUnique,
  Equals,
  IsArray,
  IsBoolean,
  IsIn,
  IsInt,
  IsUUID,
  Matches,
  Max,
  Min,
  registerDecorator,
  ValidateBy,
} from 'class-validator';
import { JSONSchema } from 'class-validator-jsonschema';
import type {
  Allocation,
  BarrierResponse,
  CertifiedKeeper,
  ClauseKind,
  Dwell,
  Mandate,
  Quota,
  Ration,
  Reporting,
  TwoPerson,
  Untouchable,
} from '#community';
import { StatedDuration, StatedFraction } from '#community/charter/rule-values.commands.ts';
import { AMOUNT, isUuid, msOfDuration, ROLES, UNITS, type Quantity, type Role, type Unit } from '#kernel';
import { Doc, IsText, ListOf, Nested, Optional } from '#validation';

export const CODE = /^[a-z0-9][a-z0-9-]{0,63}$/;
const MAX_LIST_LENGTH = 500;

/** Accepts either the keyword in `all` or a list of 1 to 500 distinct entries. */
export function IsAllOrListOf(
  all: string,
  each: { readonly is: (text: unknown) => boolean; readonly schema: object; readonly words: string },
) {
  return (target: object, property: string): void => {
    const items = { type: 'array', minItems: 1, maxItems: MAX_LIST_LENGTH, uniqueItems: true, items: each.schema };
    JSONSchema({ oneOf: [{ type: 'string', enum: [all] }, items] } as never)(target, property);
    registerDecorator({
      name: 'isAllOrListOf',
      target: target.constructor,
      propertyName: property,
      validator: {
        validate: (value: unknown) =>
          value === all ||
          (Array.isArray(value) &&
            value.length > 0 &&
            value.length <= MAX_LIST_LENGTH &&
            new Set(value).size === value.length &&
            value.every(each.is)),
        defaultMessage: () =>
          `${property} must be "${all}" or a list of ${each.words}, 1 to ${MAX_LIST_LENGTH} of them, without repeats`,
      },
    });
  };
}

export const MATERIALS = {
  is: (text: unknown) => typeof text === 'string' && CODE.test(text),
  schema: { type: 'string', pattern: CODE.source },
  words: 'codes of materials',
};
export const PARTIES = { is: isUuid, schema: { type: 'string', format: 'uuid' }, words: 'PartyIds' };

const ID = { message: 'id must be up to 64 lower-case letters, digits and hyphens' };

/** Accepts a list of distinct PartyIds. */
export const IsParties = (): PropertyDecorator => (target, property) => {
  for (const decorator of [IsArray(), ArrayMaxSize(MAX_LIST_LENGTH), ArrayUnique(), IsUUID(undefined, { each: true })])
    decorator(target, property);
};

/** The fields that every kind of clause has. */
class OnMaterials {
  @Doc('An id for the clause, unique within its protocol.')
  @Matches(CODE, ID)
  readonly id!: string;

  @Doc('Codes of the materials covered, or `all`.')
  @IsAllOrListOf('all', MATERIALS)
  readonly materials!: readonly string[] | 'all';
}

class Restriction extends OnMaterials {
  @Doc('Exempts products made of the materials. By default the clause binds them too.')
  @Optional()
  @IsBoolean()
  readonly freesProducts?: boolean;
}

class StatedMandate implements Mandate {
  @Doc('Id of the exempt party.')
  @IsUUID()
  readonly party!: string;

  @Doc('Code of the protocol that must be in force for the exemption to apply.')
  @Matches(CODE, { message: 'protocol must be up to 64 lower-case letters, digits and hyphens' })
  readonly protocol!: string;
}

const MASSES = ['KGM', 'TNE', 'GRM'] as const;

class StatedAmount {
  @Doc('A decimal number in a string, such as `"120.5"`, with up to 15 digits before the point and 9 after.')
  @Matches(AMOUNT, { message: 'amount must be a decimal number in a string, such as "120.5"' })
  readonly amount!: string;
}

class StatedMass extends StatedAmount implements Quantity {
  @Doc('Kilogram, tonne or gram.')
  @IsIn(MASSES)
  readonly unit!: (typeof MASSES)[number];
}

/** Accepts a duration from one minute to 366 days. */
const IsClauseDuration = (): PropertyDecorator => {
  const isWithinDurationLimits = (value: unknown): boolean => {
    const ms = msOfDuration(value ?? {});
    return ms >= 60_000 && ms <= msOfDuration({ days: 366 });
  };
  const within = ValidateBy({
    name: 'isLasting',
    validator: {
      validate: isWithinDurationLimits,
      defaultMessage: () => '$property must be a duration between 1 minute and 366 days',
    },
  });
  return (target, property) => {
    for (const decorator of [Nested(() => StatedDuration), within]) decorator(target, property);
  };
};

/** The most that a party and its declared affiliates may take between them. */
class StatedQuota implements Quota {
  @Doc('Id of a registered party.')
  @IsUUID()
  readonly party!: string;

  @Doc('The most the party and its affiliates may take within the window.')
  @Nested(() => StatedMass)
  readonly quantity!: StatedMass;

  @Doc('The length of the rolling window.')
  @IsClauseDuration()
  readonly window!: StatedDuration;
}

class UntouchableClause extends Restriction implements Untouchable {
  @Doc('Keeps the materials from going to certain parties, such as all outsiders.')
  @Equals('untouchable')
  readonly kind!: 'untouchable';

  @Doc('Ids of the parties that may not receive the materials, or `all-external`.')
  @IsAllOrListOf('all-external', PARTIES)
  readonly parties!: readonly string[] | 'all-external';

  @Doc('Ids of the parties that are exempt.')
  @Optional()
  @IsParties()
  readonly exceptions: readonly string[] = [];

  @Doc('Ids of carriers that may take custody, but never ownership.')
  @Optional()
  @IsParties()
  readonly carriers?: readonly string[];

  @Doc('Parties that are exempt while another protocol is in force.')
  @Optional()
  @ListOf(() => StatedMandate, 100)
  readonly mandates?: readonly StatedMandate[];

  @Doc('Parties that may take a limited amount in a given period.')
  @Optional()
  @ListOf(() => StatedQuota, 50)
  readonly quotas?: readonly StatedQuota[];
}

class CertifiedKeeperClause extends Restriction implements CertifiedKeeper {
  @Doc('Lets only people with certain roles receive the materials, at intake or by transfer.')
  @Equals('certified-keeper')
  readonly kind!: 'certified-keeper';

  @Doc('The person receiving the materials must hold one of these roles.')
  @IsArray()
  @ArrayMinSize(1)
  @ArrayUnique()
  @IsIn(ROLES, { each: true })
  readonly roles!: readonly Role[];

  @Doc('Ids of the parties that are exempt.')
  @Optional()
  @IsParties()
  readonly exceptions?: readonly string[];
}

class TwoPersonClause extends Restriction implements TwoPerson {
  @Doc('Requires a second person to confirm each transfer.')
  @Equals('two-person')
  readonly kind!: 'two-person';

  @Doc('The role the second person must hold.')
  @IsIn(ROLES)
  readonly second!: Role;
}

class DwellClause extends OnMaterials implements Dwell {
  @Doc('Limits how long the materials may stay with one custodian.')
  @Equals('dwell')
  readonly kind!: 'dwell';

  @Doc('The longest stay allowed: 1 minute to 366 days.')
  @IsClauseDuration()
  readonly longest!: StatedDuration;

  @Doc('Ids of the parties that are exempt.')
  @Optional()
  @IsParties()
  readonly exceptions?: readonly string[];
}

class ReportingClause extends OnMaterials implements Reporting {
  @Doc('Requires regular reports from anyone who holds or receives the materials.')
  @Equals('reporting')
  readonly kind!: 'reporting';

  @Doc('What the reports must cover.')
  @IsText(1000)
  readonly report!: string;

  @Doc('How often a report is due.')
  @IsClauseDuration()
  readonly every!: StatedDuration;

  @Doc('Whether a party with an overdue report is barred from receiving more until it reports.')
  @Optional()
  @IsBoolean()
  readonly closes?: boolean;

  @Doc('Ids of the parties that are exempt.')
  @Optional()
  @IsParties()
  readonly exceptions?: readonly string[];
}

class StatedShare {
  @Doc('The recipient: a party’s id, or the code of a purpose named in offers.')
  @Matches(/^[a-z0-9][a-z0-9-]{0,63}$/, {
    message: 'to must be a party’s id, or a code of up to 64 lower-case letters, digits and hyphens',
  })
  readonly to!: string;

  @Doc('The largest fraction of the intake that this recipient may get.')
  @Nested(() => StatedFraction)
  readonly share!: StatedFraction;
}

class AllocationClause extends OnMaterials implements Allocation {
  @Doc('Limits the share of the intake that goes to each party or purpose.')
  @Equals('allocation')
  readonly kind!: 'allocation';

  @Doc('Each recipient’s share. Parties and purposes not listed get nothing.')
  @ListOf(() => StatedShare, 100)
  readonly shares!: readonly StatedShare[];

  @Doc('How many days of intake are shared out, including today.')
  @IsInt()
  @Min(1)
  @Max(366)
  readonly days!: number;
}

class StatedRation extends StatedAmount implements Quantity {
  @Doc('Kilogram, tonne, gram, litre, cubic metre or piece.')
  @IsIn(UNITS)
  readonly unit!: Unit;
}

class RationClause extends OnMaterials implements Ration {
  @Doc('Limits how much each member may take from the community to keep. Loans do not count.')
  @Equals('ration')
  readonly kind!: 'ration';

  @Doc('The most a member may take within the window, of all the materials together.')
  @Nested(() => StatedRation)
  readonly quantity!: StatedRation;

  @Doc('The length of the rolling window.')
  @IsClauseDuration()
  readonly window!: StatedDuration;
}

class StatedClosure {
  @Doc('How many refused requests get a party barred.')
  @IsInt()
  @Min(1)
  @Max(100)
  readonly attempts!: number;

  @Doc('The period in which those requests are counted.')
  @IsClauseDuration()
  readonly within!: StatedDuration;

  @Doc('How long the party is barred.')
  @IsClauseDuration()
  readonly lasting!: StatedDuration;
}

const HasClosesOrHands = (): PropertyDecorator =>
  ValidateBy({
    name: 'saysSomething',
    validator: {
      validate: (_, args) => {
        const object = args?.object ?? {};
        return ('closes' in object && object.closes !== undefined) || ('hands' in object && object.hands !== undefined);
      },
      defaultMessage: () => 'the clause must have closes, hands or both',
    },
  });

class BarrierResponseClause extends Restriction implements BarrierResponse {
  @Doc('Tightens access when someone tries to get the materials out. Give `closes`, `hands` or both.')
  @Equals('barrier-response')
  @HasClosesOrHands()
  readonly kind!: 'barrier-response';

  @Doc('Bars a party from the materials after repeated refused requests.')
  @Optional()
  @Nested(() => StatedClosure)
  readonly closes?: StatedClosure;

  @Doc('While a barrier covers the materials, anyone receiving them must hold one of these roles.')
  @Optional()
  @IsArray()
  @ArrayMinSize(1)
  @ArrayUnique()
  @IsIn(ROLES, { each: true })
  readonly hands?: readonly Role[];
}

/** The validation class for each kind of clause. */
export const CLAUSES: Readonly<Record<ClauseKind, new () => object>> = {
  allocation: AllocationClause,
  'barrier-response': BarrierResponseClause,
  'certified-keeper': CertifiedKeeperClause,
  dwell: DwellClause,
  ration: RationClause,
  reporting: ReportingClause,
  'two-person': TwoPersonClause,
  untouchable: UntouchableClause,
};
