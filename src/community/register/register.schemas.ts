// Response types and schemas for register imports.
import { count, objectOf, text, uuid } from '#http';
import type { ReadColumn } from '../sheets/index.ts';
import { READ_COLUMNS } from '../sheets/table.schemas.ts';
import type { ImportCounts, ImportEffect, ImportShown, BeforeAndAfter } from './import.queries.ts';
import type { ChangeKind, FormerMember } from './register-changes.ts';

/** The names of the people who would be affected, up to `MAX_NAMED` in each group. */
export interface AffectedNames {
  readonly new: readonly string[];
  readonly renamed: readonly { readonly from: string; readonly to: string }[];
  readonly missing: readonly string[];
}

/** The most names listed in each group. */
export const MAX_NAMED = 1_000;

export interface ImportResult extends ImportCounts, ImportEffect {
  /** Null for a dry run. */
  readonly import: string | null;
  readonly known: number;
  readonly former: readonly FormerMember[];
  readonly position: number;
  /** The affected names, in a dry run. Null for a real import, whose names are fetched separately. */
  readonly names: AffectedNames | null;
  readonly columns?: readonly ReadColumn[];
  readonly skipped?: number;
}

/** A person on a register. */
export interface OnRegister {
  readonly person: string;
  readonly name: string | null;
}

export interface AffectedPerson extends OnRegister {
  readonly change: Exclude<ChangeKind, 'plain'>;
  /** The name on record, if the register has a different one. */
  readonly before: string | null;
}

const nameListSchema = (items: object) => ({ type: 'array', maxItems: MAX_NAMED, items });
const beforeAndAfterSchema = (description: string) => ({
  ...objectOf<BeforeAndAfter>({
    now: count('The number now.'),
    afterwards: count('The number after the import.'),
  }),
  description,
});

const CHANGED = {
  persons: count('How many people would become members.'),
  renamed: count('How many members have a different name on the register.'),
  missing: count('How many members are no longer on the register and would be struck off.'),
  members: beforeAndAfterSchema('How many members the community has.'),
  quorum: beforeAndAfterSchema('How many yes or no ballots an ordinary vote needs in order to count.'),
};

export const IMPORT_RESULT = objectOf<ImportResult, 'columns' | 'skipped'>(
  {
    ...CHANGED,
    import: {
      type: ['string', 'null'],
      format: 'uuid',
      description: 'Id of the import, for other stewards to confirm; null for a dry run.',
    },
    known: count('How many people in the file are already members.'),
    former: {
      ...nameListSchema(
        objectOf<FormerMember>({
          person: uuid('The former member’s id.'),
          name: text('The name in the file.'),
          line: count('The line number in the file.'),
        }),
      ),
      description:
        'People in the file who were struck off, resigned or were expelled; the first thousand. The import does not readmit them.',
    },
    position: { type: 'integer', minimum: 1, description: 'The log position that this response reflects.' },
    names: {
      anyOf: [
        objectOf<AffectedNames>({
          new: { ...nameListSchema(text()), description: 'People who would become members.' },
          renamed: {
            ...nameListSchema(
              objectOf({
                from: text('The name on record.'),
                to: text('The name in the file.'),
              }),
            ),
            description: 'Members whose name would change.',
          },
          missing: { ...nameListSchema(text()), description: 'Members who would be struck off.' },
        }),
        { type: 'null' },
      ],
      description: 'In a dry run, the first thousand names in each group; otherwise null.',
    },
  },
  {
    columns: READ_COLUMNS,
    skipped: count('In a dry run: how many lines do not count, because of `hidden` or a `filter` column.'),
  },
);

export const IMPORT = objectOf<ImportShown>({
  ...CHANGED,
  import: uuid(),
  by: { type: 'array', items: uuid(), description: 'Ids of the stewards who uploaded or confirmed it.' },
  entersAt: {
    type: ['string', 'null'],
    format: 'date-time',
    description: 'When it takes effect; null until it is confirmed.',
  },
});

const someone = {
  person: uuid(),
  name: { type: ['string', 'null'], description: 'The person’s name; null if it was erased.' },
};
export const ON_REGISTER = objectOf<OnRegister>(someone);

export const AFFECTED_PEOPLE = objectOf<{ readonly rows: readonly AffectedPerson[]; readonly next: number | null }>({
  rows: {
    type: 'array',
    items: objectOf<AffectedPerson>({
      ...someone,
      change: {
        enum: ['new', 'renamed', 'number', 'missing'],
        description: 'What would change. `number` gives an existing member their number on the register.',
      },
      before: { type: ['string', 'null'], description: 'The name on record, if the register has a different one.' },
    }),
    description: 'The people in this part.',
  },
  next: { type: ['integer', 'null'], description: 'The next part; null after the last one.' },
});
