// Decides the import of a register of residents. First all its rows are written to the log (staged). Then a majority of
// stewards confirms it, and it takes effect in parts. No proposal can be frozen until the last part has taken effect.
import {
  accept,
  after,
  contentHash,
  decider,
  defined,
  derivedId,
  describeEvents,
  ignoreUnknown,
  keyedHash,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Recorded,
  type Rejection,
} from '#kernel';
import type { Encrypted } from '#runtime';
import { isInForce, type Charter } from '../charter/charter.ts';
import { holdsRole, type MembershipEvent, type Membership } from '../directory/membership.ts';
import type { PersonId } from '../directory/person.ts';
import { communityRejections } from '../directory/rejections.ts';
import type { ColumnLayout } from '../sheets/index.ts';
import type {
  BeginImport,
  ConfirmImport,
  EnterMembers,
  ProposeImport,
  ProposePerson,
  RejectImport,
  StageRows,
} from './register.commands.ts';
import { registerRejections } from './rejections.ts';

/** All decisions on imports share one stream, so that only one import runs at a time. */
export const REGISTER_STREAM = 'register';
/** The stream that records who began an import. The rows are stored separately, with one stream per part. */
export const importStream = (id: string): string => `register-${id}`;
export const partStream = (id: string, part: number): string => `${importStream(id)}-${part}`;

/** A person on a register. Their register number is never stored, only the person id derived from it. */
export interface StagedRow {
  readonly person: PersonId;
  readonly name: Encrypted;
  /** Set if the person is already a member: that member's id. The row then only gives them a register number. */
  readonly member?: PersonId;
  /** The person id derived from the normalised number. Absent if the number was already written in normalised form. */
  readonly plain?: PersonId;
  /**
   * What changes for an existing member. `renamed`: the register has a different name for them. `missing`: they are no
   * longer on the register. `plain`: they were imported before numbers were normalised, and now get the normalised
   * number too.
   */
  readonly change?: 'renamed' | 'missing' | 'plain';
}

const REGISTER_ID_NAMESPACE = '5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b04';

/**
 * The name of the secret key used to derive person ids from register numbers. The key stops outsiders from working out
 * ids by trying every possible number.
 */
export const REGISTER_KEY = 'register';

export const personIdForNumber = (key: Uint8Array, number: string): PersonId =>
  derivedId(REGISTER_ID_NAMESPACE, keyedHash(key, number));

/**
 * How many people each part of an import holds. A part is one event, which must stay small enough to append even if
 * every name has the maximum length.
 */
export const IMPORT_PART_SIZE = 1_000;

interface OfImport {
  readonly import: string;
}

/** A person who is added by name. Their id is not derived from any number. */
export interface NamedPerson extends Pick<StagedRow, 'person' | 'name'> {
  /** The rest of the list, if the steward added several people at once. */
  readonly others?: readonly Pick<StagedRow, 'person' | 'name'>[];
  /** Those on the list who were members before, and keep their ids. */
  readonly returning?: readonly PersonId[];
}

export const everybodyNamed = ({ person, name, others = [] }: NamedPerson): StagedRow[] => [
  { person, name },
  ...others,
];

export type ImportEvent =
  /**
   * A steward has started uploading a register. `digest` is a keyed hash of the file's contents. `layout` is the column
   * mapping, which is remembered for the next file with the same headings. `skipped` counts the lines that were
   * filtered out.
   */
  | Event<
      'ImportBegun',
      OfImport & {
        readonly by: PersonId;
        readonly digest: string;
        readonly layout?: ColumnLayout;
        /** Unless it was UTF-8. */
        readonly charset?: string;
        readonly skipped?: number;
      }
    >
  | Event<'RowsStaged', OfImport & { readonly part: number; readonly rows: readonly StagedRow[] }>;

export type RegisterEvent =
  | Event<
      'ImportProposed',
      OfImport & {
        readonly by: PersonId;
        readonly persons: number;
        readonly parts: number;
        readonly digest: string;
        readonly renamed?: number;
        readonly missing?: number;
        /** Set if a steward adds people by name. Such an import has no file and no staged rows. */
        readonly named?: NamedPerson;
      }
    >
  /** Another steward has backed the import, but more are needed. */
  | Event<'ImportSupported', OfImport & { readonly by: PersonId }>
  /**
   * Enough stewards have confirmed the import, and `by` was the last of them. The import can still be rejected until it
   * takes effect at `entersAt`.
   */
  | Event<'ImportConfirmed', OfImport & { readonly by: PersonId; readonly entersAt: Instant }>
  | Event<'ImportRejected', OfImport & { readonly by: PersonId; readonly reason: string }>
  /**
   * One part of an import has taken effect. `members` lists the new members, and `left` is how many parts remain.
   * `known` lists existing members who now have a register number, `renamed` those with a new name, and `missing` those
   * who are no longer on the register and will be struck off.
   */
  | Event<
      'MembersEntered',
      OfImport & {
        readonly part: number;
        readonly left: number;
        readonly members: readonly StagedRow[];
        readonly known?: readonly NumberAlias[];
        readonly renamed?: readonly StagedRow[];
        readonly missing?: readonly PersonId[];
      }
    >;

/** Maps `person`, the id derived from a register number, to an existing `member`. */
type NumberAlias = Required<Pick<StagedRow, 'person' | 'member'>>;

export const importEvents = describeEvents<ImportEvent>({
  ImportBegun: { wire: 'community.import-begun.v1', visibility: 'officers' },
  RowsStaged: { wire: 'community.rows-staged.v1', isBookkeeping: true, visibility: 'officers' },
});

export const registerEvents = describeEvents<RegisterEvent>({
  ImportProposed: { wire: 'community.import-proposed.v1', visibility: 'community' },
  ImportSupported: { wire: 'community.import-supported.v1', visibility: 'community' },
  ImportConfirmed: { wire: 'community.import-confirmed.v1', visibility: 'community' },
  ImportRejected: { wire: 'community.import-rejected.v1', visibility: 'community' },
  MembersEntered: { wire: 'community.members-entered.v1', visibility: 'community' },
});

/** The state of an import's stream, or of one of its parts. */
export interface Staged {
  readonly begun?: { readonly by: PersonId; readonly digest: string };
  readonly rows: readonly StagedRow[];
}

function evolveStaged(state: Staged, event: Recorded<ImportEvent>): Staged {
  if (event.type === 'RowsStaged') return { rows: event.data.rows };
  return event.type === 'ImportBegun' ? { rows: [], begun: { by: event.data.by, digest: event.data.digest } } : state;
}

const NOTHING_STAGED: Staged = { rows: [] };
export const importStagingFold = { name: 'import', initial: NOTHING_STAGED, evolve: evolveStaged };

/** Returns a rejection if another import is still in progress. */
const rejectIfImportPending = ({ last }: Register): Rejection | undefined =>
  last && last.status !== 'settled' ? registerRejections.ImportUnderWay({ import: last.import }) : undefined;

interface ImporterContext {
  readonly charter: Charter;
  readonly membership: Membership;
}

const whyCannotImport = ({ charter, membership }: ImporterContext) => {
  if (!isInForce(charter)) return communityRejections.CommunityNotInForce();
  return holdsRole(membership, 'steward') ? undefined : communityRejections.StewardRequired();
};

export const importStagingDecider = decider<ImportEvent, Staged>()({
  ...importStagingFold,
  decide: {
    BeginImport(
      { digest, layout, charset, skipped }: BeginImport,
      _,
      context: ImporterContext & { readonly register: Register } & Act,
    ): Decision<ImportEvent> {
      const barred = whyCannotImport(context) ?? rejectIfImportPending(context.register);
      return barred
        ? refuse(barred)
        : accept({
            type: 'ImportBegun',
            data: { import: context.newId(), by: context.actor, digest, ...defined({ layout, charset, skipped }) },
          });
    },

    StageRows({ import: id, part, rows }: StageRows, _, context: ImporterContext & Act): Decision<ImportEvent> {
      const barred = whyCannotImport(context);
      return barred ? refuse(barred) : accept({ type: 'RowsStaged', data: { import: id, part, rows } });
    },
  },
});

/**
 * An import always needs at least three stewards. Otherwise two could collude to fill the roll with invented people.
 */
const MIN_STEWARDS_FOR_IMPORT = 3;

/** More than half of the stewards, and at least three. */
export const stewardsNeededForImport = (stewards: number): number =>
  Math.max(MIN_STEWARDS_FOR_IMPORT, Math.floor(stewards / 2) + 1);

/** The state of the most recently proposed import. */
export interface Register {
  readonly last?: {
    readonly import: string;
    /** The steward who uploaded it, and those who have backed it. */
    readonly by: readonly PersonId[];
    readonly parts: number;
    readonly named?: NamedPerson;
    readonly status: 'proposed' | 'confirmed' | 'settled';
    readonly entersAt?: Instant;
    /** The log position at which it was confirmed. */
    readonly confirmedAt?: number;
    /** How many parts of the import have taken effect. */
    readonly entered: number;
  };
  /** The log position at which a part of an import last took effect. */
  readonly enteredAt?: number;
}

export type Readmission = Extract<MembershipEvent, { type: 'MemberReadmitted' }>;

function evolve(state: Register, event: Recorded<RegisterEvent | Readmission>): Register {
  if (event.type === 'ImportProposed') {
    const { import: id, by, parts, named } = event.data;
    return { ...state, last: { import: id, by: [by], parts, status: 'proposed', entered: 0, ...defined({ named }) } };
  }
  const { last } = state;
  if (!last) return state;
  switch (event.type) {
    case 'ImportSupported':
      return { ...state, last: { ...last, by: [...last.by, event.data.by] } };
    case 'ImportConfirmed':
      return {
        ...state,
        last: { ...last, status: 'confirmed', entersAt: event.data.entersAt, confirmedAt: event.position },
      };
    case 'ImportRejected':
      return { ...state, last: { ...last, status: 'settled' } };
    case 'MembersEntered':
      return {
        last: { ...last, entered: last.entered + 1, status: event.data.left === 0 ? 'settled' : 'confirmed' },
        enteredAt: event.position,
      };
    case 'MemberReadmitted':
      return state;
    default:
      return ignoreUnknown(state, event);
  }
}

const NO_IMPORTS: Register = {};
export const registerFold = { name: 'register', initial: NO_IMPORTS, evolve };

/**
 * Whether an import is taking effect right now. Once its first part has been applied, `entersAt` is no longer checked,
 * because this replica's clock may be behind the one that applied it.
 */
export const isImportTakingEffect = ({ last }: Register, now: Instant): boolean =>
  last?.status === 'confirmed' && (last.entered > 0 || (last.entersAt !== undefined && now >= last.entersAt));

interface Context extends ImporterContext {
  readonly begun: Staged['begun'];
  /** How many stewards support the import, including the sender. */
  readonly wantedBy: number;
  readonly stewards: number;
  /** The rows of the next part that still need to be applied. */
  readonly rows: readonly StagedRow[];
}

/** The additional register numbers under which this row's member should be found. */
function numberAliasesOf({ person, member, plain }: StagedRow): NumberAlias[] {
  const numbers = [...(member === undefined ? [] : [person]), ...(plain === undefined ? [] : [plain])];
  return numbers.map((number) => ({ person: number, member: member ?? person }));
}

export const registerImportDecider = decider<RegisterEvent | Readmission, Register>()({
  ...registerFold,
  decide: {
    /** Sent once every part has been staged. */
    ProposeImport(
      { import: id, persons, parts, renamed, missing }: ProposeImport,
      state,
      context: Context & Act,
    ): Decision<RegisterEvent> {
      const barred = whyCannotImport(context) ?? rejectIfImportPending(state);
      if (barred) return refuse(barred);
      const { begun, actor } = context;
      if (begun?.by !== actor) return refuse(registerRejections.NoSuchImport());
      return accept({
        type: 'ImportProposed',
        data: {
          import: id,
          by: actor,
          persons,
          parts,
          digest: begun.digest,
          ...(renamed ? { renamed } : {}),
          ...(missing ? { missing } : {}),
        },
      });
    },

    ProposePerson(
      { person, name, others, returning }: ProposePerson,
      state,
      context: Context & Act,
    ): Decision<RegisterEvent> {
      const barred = whyCannotImport(context) ?? rejectIfImportPending(state);
      if (barred) return refuse(barred);
      const named = { person, name, ...defined({ others, returning }) };
      const persons = everybodyNamed(named).length;
      return accept({
        type: 'ImportProposed',
        data: { import: context.newId(), by: context.actor, persons, parts: 1, digest: contentHash(named), named },
      });
    },

    ConfirmImport({ import: id }: ConfirmImport, { last }, context: Context & Act): Decision<RegisterEvent> {
      const barred = whyCannotImport(context);
      if (barred) return refuse(barred);
      const { charter, actor, now, wantedBy, stewards } = context;
      if (last?.import !== id || last.status !== 'proposed') return refuse(registerRejections.NoSuchImport());
      if (last.by.includes(actor)) return refuse(registerRejections.OwnImport());
      if (wantedBy < stewardsNeededForImport(stewards))
        return accept({ type: 'ImportSupported', data: { import: id, by: actor } });
      const { objections = {} } = charter.status === 'absent' ? {} : charter.rules;
      return accept({ type: 'ImportConfirmed', data: { import: id, by: actor, entersAt: after(now, objections) } });
    },

    RejectImport({ import: id, reason }: RejectImport, { last }, context: Context & Act): Decision<RegisterEvent> {
      const barred = whyCannotImport(context);
      if (barred) return refuse(barred);
      const isOpen =
        last?.import === id &&
        (last.status === 'proposed' || (last.status === 'confirmed' && !isImportTakingEffect({ last }, context.now)));
      return isOpen
        ? accept({ type: 'ImportRejected', data: { import: id, by: context.actor, reason } })
        : refuse(registerRejections.NoSuchImport());
    },

    EnterMembers(
      { import: id }: EnterMembers,
      { last },
      { rows, now }: Context & Act,
    ): Decision<RegisterEvent | Readmission> {
      if (last?.import !== id || !isImportTakingEffect({ last }, now)) return refuse(registerRejections.NoSuchImport());
      const entering = rows.filter(({ member, change }) => member === undefined && change === undefined);
      const { returning = [], members = [] } = Object.groupBy(entering, ({ person }) =>
        last.named?.returning?.includes(person) ? 'returning' : 'members',
      );
      const readmissions = returning.map(({ person }): Readmission => ({ type: 'MemberReadmitted', data: { person } }));
      const also = {
        known: rows.flatMap(numberAliasesOf),
        renamed: rows.flatMap(({ person, name, change }) => (change === 'renamed' ? [{ person, name }] : [])),
        missing: rows.flatMap(({ person, change }) => (change === 'missing' ? [person] : [])),
      };
      const some = Object.fromEntries(Object.entries(also).filter(([, list]) => list.length > 0));
      return accept<RegisterEvent | Readmission>(...readmissions, {
        type: 'MembersEntered',
        data: {
          import: id,
          part: last.entered,
          left: last.parts - last.entered - 1,
          members: members.map(({ person, name }) => ({ person, name })),
          ...some,
        },
      });
    },
  },
});
