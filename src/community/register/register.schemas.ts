// What answers about registers look like.
import { objectOf } from '../../http/index.ts';
import type { Changed, Effect, ImportShown, Outlook } from './import.queries.ts';
import type { ChangeKind, FormerMember } from './register-changes.ts';

/** What would change, by name; of each kind the first ones. */
export interface Named {
  readonly new: readonly string[];
  readonly renamed: readonly { readonly from: string; readonly to: string }[];
  readonly missing: readonly string[];
}

/** Of each kind. */
export const MOST_NAMED = 1_000;

export interface Brought extends Changed, Effect {
  /** null: it was only tried. */
  readonly import: string | null;
  readonly known: number;
  readonly former: readonly FormerMember[];
  readonly position: number;
  /** Of what was only tried; else the import has them. */
  readonly names: Named | null;
}

/** Somebody whom an import concerns. */
export interface OnRegister {
  readonly person: string;
  readonly name: string | null;
}

export interface Concerned extends OnRegister {
  readonly change: Exclude<ChangeKind, 'plain'>;
  /** The name on record, where the register has another one. */
  readonly before: string | null;
}

const text = { type: 'string' };
const uuid = { type: 'string', format: 'uuid' };
const count = { type: 'integer', minimum: 0 };
const named = (items: object) => ({ type: 'array', maxItems: MOST_NAMED, items });
const outlook = (description: string) => ({ ...objectOf<Outlook>({ now: count, afterwards: count }), description });

const CHANGED = {
  persons: { ...count, description: 'Who would become members.' },
  renamed: { ...count, description: 'Members who go by another name on the register.' },
  missing: { ...count, description: 'Members who are on the register no longer, and would be struck off.' },
  members: outlook('How many members there are, and how many there would be.'),
  quorum: outlook('How many have to say yes or no for an ordinary vote to count, and how many would have to.'),
};

export const BROUGHT = objectOf<Brought>({
  ...CHANGED,
  import: { type: ['string', 'null'], format: 'uuid', description: 'ImportId: what other stewards confirm; null for a dry run.' },
  known: { ...count, description: 'Who is on the register and is a member already.' },
  former: {
    ...named(objectOf<FormerMember>({
      person: { ...uuid, description: 'PersonId.' },
      name: { ...text, description: 'As the file has it.' },
      line: { ...count, description: 'Line of the file.' },
    })),
    description: 'People in the file who were struck off, resigned or were expelled; the first thousand. The import does not readmit them.',
  },
  position: { type: 'integer', minimum: 1 },
  names: {
    anyOf: [objectOf<Named>({ new: named(text), renamed: named(objectOf({ from: text, to: text })), missing: named(text) }), { type: 'null' }],
    description: 'Of a dry run: who it is, the first thousand of each.',
  },
});

export const IMPORT = objectOf<ImportShown>({
  ...CHANGED,
  import: uuid,
  by: { type: 'array', items: uuid, description: 'Stewards who want it: who has brought it, and who has confirmed it.' },
  entersAt: { type: ['string', 'null'], format: 'date-time', description: 'When it takes effect; null while it has to be confirmed.' },
});

const someone = { person: uuid, name: { type: ['string', 'null'], description: 'null when it was erased.' } };
export const ON_REGISTER = objectOf<OnRegister>(someone);

export const CONCERNED = objectOf<{ readonly rows: readonly Concerned[]; readonly next: number | null }>({
  rows: {
    type: 'array',
    items: objectOf<Concerned>({
      ...someone,
      change: { enum: ['new', 'renamed', 'number', 'missing'], description: 'number: a member who would be found by this number.' },
      before: { type: ['string', 'null'], description: 'The name on record, where the register has another one.' },
    }),
  },
  next: { type: ['integer', 'null'], description: 'The next part; null after the last one.' },
});
