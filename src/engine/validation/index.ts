// Validation decorators shared by command classes. The API's description is generated from them too.
import { Exclude, Expose, plainToInstance, Transform, Type } from 'class-transformer';
import {
  ArrayMaxSize,
  IsArray,
  IsIn,
  isISO8601,
  IsISO8601,
  IsObject,
  IsString,
  Length,
  Matches,
  ValidateBy,
  ValidateIf,
  ValidateNested,
} from 'class-validator';
import { INSTANT, instantOf, isBlank, msOf } from '#kernel';

export * from './doc.ts';
export * from './pin-rule.ts';
export * from './public-text.ts';

export const combineDecorators =
  (...decorators: readonly PropertyDecorator[]): PropertyDecorator =>
  (target, property) => {
    for (const decorator of decorators) decorator(target, property);
  };

/** The property may be omitted, but may not be null. */
export const Optional = (): PropertyDecorator => ValidateIf((_, value) => value !== undefined);

export const NOT_BLANK = /\S/;

/** Free text that must not be empty or blank. */
export const IsText = (most: number, { each = false } = {}): PropertyDecorator =>
  combineDecorators(
    IsString({ each }),
    Length(1, most, { each }),
    Matches(NOT_BLANK, { each, message: '$property must not be blank' }),
    // Not part of the pattern, which is published, and which many clients could not compile with Unicode properties.
    ValidateBy(
      {
        name: 'isVisible',
        validator: {
          validate: (text) => typeof text !== 'string' || !NOT_BLANK.test(text) || !isBlank(text),
          defaultMessage: () => '$property must not be blank',
        },
      },
      { each },
    ),
  );

export const nonEmptyLinesOf = (text: string): string[] =>
  text.split('\n').flatMap((line) => (isBlank(line) ? [] : line.trim()));

/** A list that is typed into a form, one entry on each line. `name` is the key of its error message. */
export const IsLines = (name: string, most: number, longest: number): PropertyDecorator =>
  ValidateBy({
    name,
    validator: {
      validate: (text) =>
        typeof text === 'string' && nonEmptyLinesOf(text).every((line, i) => i < most && line.length <= longest),
      defaultMessage: () => `$property has at most ${most} lines of ${longest} characters`,
    },
  });

export const IsSha256 = ({ each = false } = {}): PropertyDecorator =>
  Matches(/^[0-9a-f]{64}$/, {
    each,
    message: `${each ? 'each value in ' : ''}$property must be a SHA-256 hash of 64 hexadecimal digits`,
  });

/** Strips whitespace and invisible characters from a pasted or typed code. */
export const WithoutSpaces = (): PropertyDecorator =>
  Transform(({ value }: { readonly value: unknown }) =>
    typeof value === 'string' ? value.replaceAll(/[\s\p{Cf}]/gu, '') : value,
  );

/** Instants are compared as text, which sorts correctly only for the years 0 to 9999 in UTC. */
const isUnsortableInstant = (text: unknown): boolean =>
  typeof text === 'string' && INSTANT.test(text) && !/^\d{4}-/.test(instantOf(msOf(text)));

/** An RFC 3339 instant with a UTC offset and a real calendar date. */
export const IsInstant = ({ each = false } = {}): PropertyDecorator =>
  combineDecorators(
    IsISO8601({ strict: true }, { each }),
    Matches(INSTANT, {
      each,
      message: '$property must be a timestamp with a UTC offset, such as 2147-03-21T10:00:00Z',
    }),
    ValidateBy(
      {
        name: 'isInOrder',
        validator: {
          validate: (text) => !isUnsortableInstant(text),
          defaultMessage: () => '$property must be between the years 0 and 9999 in UTC',
        },
      },
      { each },
    ),
  );

const DAY = /^[12]\d{3}-\d\d-\d\d$/;

const isRealDay = (text: unknown): boolean => typeof text === 'string' && isISO8601(text, { strict: true });

/** A real calendar date, such as `2147-03-21`. */
export const IsDay = (): PropertyDecorator =>
  combineDecorators(
    Matches(DAY, { message: '$property must be a date, such as 2147-03-21' }),
    ValidateBy({
      name: 'isDay',
      validator: { validate: isRealDay, defaultMessage: () => '$property must be a date that exists' },
    }),
  );

/** Validates a property as one object of the given class. `ValidateNested` alone would also accept a list. */
export const Nested = (of: () => new () => object): PropertyDecorator =>
  combineDecorators(IsObject(), ValidateNested(), Type(of));

type Kinds = Readonly<Record<string, new () => object>>;

/**
 * A `@Type` callback that picks an object's class by its `kind`. It also exposes all the classes as `kinds`, for the
 * OpenAPI document.
 */
export interface TypeOfKind {
  (place: { readonly object: Readonly<Record<string, unknown>>; readonly property: string }): new () => object;
  readonly kinds: Kinds;
}

/** A fallback class for objects of an unknown kind. It fails validation on `kind`, and ignores the other properties. */
function createUnknownKindClass(kinds: Kinds): new () => object {
  class OfSomeKind {
    readonly kind!: string;
  }
  Exclude()(OfSomeKind);
  combineDecorators(Expose(), IsIn(Object.keys(kinds)))(OfSomeKind.prototype, 'kind');
  return OfSomeKind;
}

/** The class that matches an object's `kind`. */
function classForKind(value: unknown, kinds: Kinds, none: new () => object): new () => object {
  const kind = (value as { readonly kind?: unknown } | null | undefined)?.kind;
  return (typeof kind === 'string' && Object.hasOwn(kinds, kind) && kinds[kind]) || none;
}

/** Validates a property as one object, whose `kind` selects its class. */
export function OneOf(kinds: Kinds): PropertyDecorator {
  const none = createUnknownKindClass(kinds);
  const pickClass = ({ object, property }: Parameters<TypeOfKind>[0]): new () => object =>
    classForKind(object[property], kinds, none);
  return combineDecorators(IsObject(), ValidateNested(), Type(Object.assign(pickClass, { kinds }) as never));
}

/**
 * Validates a list of objects, each of the class that its `kind` selects. `@Type` supports only one class per list, so
 * a transform converts each item instead.
 */
export function ListOfKinds(kinds: Kinds, most: number): PropertyDecorator {
  const none = createUnknownKindClass(kinds);
  const instantiateItems = ({ value }: { readonly value: unknown }): unknown =>
    Array.isArray(value) ? value.map((item: unknown) => plainToInstance(classForKind(item, kinds, none), item)) : value;
  return combineDecorators(
    IsArray(),
    ArrayMaxSize(most),
    IsObject({ each: true }),
    ValidateNested({ each: true }),
    Type(Object.assign(() => Object, { kinds }) as never),
    Transform(instantiateItems),
  );
}

/** Validates a list of at most `most` objects of the given class. */
export const ListOf = (of: () => new () => object, most: number): PropertyDecorator =>
  combineDecorators(IsArray(), ArrayMaxSize(most), IsObject({ each: true }), ValidateNested({ each: true }), Type(of));
