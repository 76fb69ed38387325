// Taking in a register of inhabitants: staged whole, confirmed by most stewards, and entered part by part, while no roll is fixed.
import {
  accept,
  after,
  decider,
  defined,
  defineRejections,
  derivedId,
  describeEvents,
  keyedHash,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
  type Recorded,
  type Rejection,
} from '#kernel';
import type { Sealed } from '#runtime';
import { isInForce, type Charter } from '../charter/charter.ts';
import { holdsRole, type Membership } from '../membership/membership.ts';
import type { PersonId } from '../people/person.ts';
import { communityRejections } from '../rejections.ts';
import type { Layout } from '../sheets/index.ts';
import type {
  BeginImport,
  ConfirmImport,
  EnterMembers,
  ProposeImport,
  RejectImport,
  StageRows,
} from './register.commands.ts';

/** What is decided about imports: one at a time. */
export const REGISTER_STREAM = 'register';
/** Who brings it, and what one part of it would bring. */
export const importStream = (id: string): string => `register-${id}`;
export const partStream = (id: string, part: number): string => `${importStream(id)}-${part}`;

/** Somebody on a register. The number by which the register knows the person is kept nowhere: the PersonId is derived from it. */
export interface Registered {
  readonly person: PersonId;
  readonly name: Sealed;
  /** PersonId of the member who it is, by an own identity: then only the number is new. */
  readonly member?: PersonId;
  /** PersonId that the plain form of the number gives, where that is another one. */
  readonly plain?: PersonId;
  /** Of who is on the register already, or no longer; `plain`: only another form of the number is new. */
  readonly change?: 'renamed' | 'missing' | 'plain';
}

const REGISTER = '5c1f1fc7-5b0d-5b0e-9a52-3f0f2a1f7b04';

/** Purpose of the service's key from which PersonIds of a register are derived, so that nobody can find them by trying numbers. */
export const REGISTER_KEY = 'register';

/** Who has a number on the register. */
export const personNumbered = (key: Uint8Array, number: string): PersonId =>
  derivedId(REGISTER, keyedHash(key, number));

/** Persons in one event: with the longest names it is still one that can be appended. */
export const PART = 1_000;

interface OfImport {
  readonly import: string;
}

export type ImportEvent =
  /** `digest`: keyed hash over all that the file says. `layout`: how to read the next file with these headings. `skipped`: lines that did not count. */
  | Event<
      'ImportBegun',
      OfImport & { readonly by: PersonId; readonly digest: string; readonly layout?: Layout; readonly skipped?: number }
    >
  | Event<'RowsStaged', OfImport & { readonly part: number; readonly rows: readonly Registered[] }>;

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
      }
    >
  /** Another steward wants it, too; more of them are needed. */
  | Event<'ImportSupported', OfImport & { readonly by: PersonId }>
  /** `by`: the last one whom it needed. `entersAt`: until then it can be rejected. */
  | Event<'ImportConfirmed', OfImport & { readonly by: PersonId; readonly entersAt: Instant }>
  | Event<'ImportRejected', OfImport & { readonly by: PersonId; readonly reason: string }>
  /**
   * They are members from here on. `left`: how many parts are still to come. `known`: members who are found by these numbers from here on. `renamed`: members under their new names.
   * `missing`: members who are on the register no longer, and are struck off.
   */
  | Event<
      'MembersEntered',
      OfImport & {
        readonly part: number;
        readonly left: number;
        readonly members: readonly Registered[];
        readonly known?: readonly Known[];
        readonly renamed?: readonly Registered[];
        readonly missing?: readonly PersonId[];
      }
    >;

/** `person`: the PersonId that the number gives. */
type Known = Required<Pick<Registered, 'person' | 'member'>>;

export const importEvents = describeEvents<ImportEvent>({
  ImportBegun: { wire: 'community.import-begun.v1', visibility: 'officers' },
  RowsStaged: { wire: 'community.rows-staged.v1', visibility: 'officers' },
});

export const registerEvents = describeEvents<RegisterEvent>({
  ImportProposed: { wire: 'community.import-proposed.v1', visibility: 'community' },
  ImportSupported: { wire: 'community.import-supported.v1', visibility: 'community' },
  ImportConfirmed: { wire: 'community.import-confirmed.v1', visibility: 'community' },
  ImportRejected: { wire: 'community.import-rejected.v1', visibility: 'community' },
  MembersEntered: { wire: 'community.members-entered.v1', visibility: 'community' },
});

export const registerRejections = defineRejections({
  InvalidRegister: [
    422,
    'the register contains errors, so nothing was imported',
    'It must be a CSV or .xlsx file that lists each person once, with a number and a name. Correct it, or answer the question about it, and upload it again.',
  ],
  EmptyRegister: [
    422,
    'the file has nobody in it',
    'Upload one with a line for each person below the headings. If you send it with curl, use `--data-binary` to keep the line breaks.',
  ],
  RegisterTooLarge: [
    413,
    'this file is too large',
    'A register can hold up to half a million people and 64 MiB. Remove the columns or rows you do not need.',
  ],
  RegisterIncomplete: [400, 'only part of the file arrived', 'Nothing was imported. Upload it again.'],
  NobodyNew: [
    409,
    'this register would change nothing',
    'Everyone on it is or was a member under the same name, and an import does not readmit former members. ' +
      'Check that it is the right file.',
  ],
  ImportUnderWay: [
    409,
    'another import is still in progress',
    'Confirm or reject that one first, or wait for it to finish.',
  ],
  NoSuchImport: [
    409,
    'this import is not waiting for a decision',
    'It may already have been confirmed or rejected. Reload to see where things stand.',
  ],
  OwnImport: [403, 'you have already uploaded or confirmed this register', 'Ask another steward to confirm it.'],
  RegisterBeingEntered: [
    409,
    'members are still being imported from a register',
    'The roll must include all of them, so try again when the import has finished.',
  ],
});

/** An import, or a part of one: what its stream says of it. */
export interface Staged {
  readonly begun?: { readonly by: PersonId; readonly digest: string };
  readonly rows: readonly Registered[];
}

function stagedAfter(state: Staged, event: Recorded<ImportEvent>): Staged {
  if (event.type === 'RowsStaged') return { rows: event.data.rows };
  return event.type === 'ImportBegun' ? { rows: [], begun: { by: event.data.by, digest: event.data.digest } } : state;
}

export const staging = { name: 'import', initial: { rows: [] } as Staged, evolve: stagedAfter };

/** Why no other import can begin; undefined when one can. */
const underWay = ({ last }: Register): Rejection | undefined =>
  last && last.status !== 'settled' ? registerRejections.ImportUnderWay({ import: last.import }) : undefined;

interface Bringing {
  readonly charter: Charter;
  readonly membership: Membership;
}

const mayBringIn = ({ charter, membership }: Bringing) => {
  if (!isInForce(charter)) return communityRejections.CommunityNotInForce();
  return holdsRole(membership, 'steward') ? undefined : communityRejections.StewardRequired();
};

export const stagingImport = decider<ImportEvent, Staged>()({
  ...staging,
  decide: {
    BeginImport(
      { digest, layout, skipped }: BeginImport,
      _,
      context: Bringing & { readonly register: Register } & Act,
    ): Decision<ImportEvent> {
      const barred = mayBringIn(context) ?? underWay(context.register);
      return barred
        ? refuse(barred)
        : accept({
            type: 'ImportBegun',
            data: { import: context.newId(), by: context.actor, digest, ...defined({ layout, skipped }) },
          });
    },

    StageRows({ import: id, part, rows }: StageRows, _, context: Bringing & Act): Decision<ImportEvent> {
      const barred = mayBringIn(context);
      return barred ? refuse(barred) : accept({ type: 'RowsStaged', data: { import: id, part, rows } });
    },
  },
});

/** So many stewards decide who has a vote, however few there are: two who agree would fill every roll with people who do not exist. */
const FEWEST = 3;

/** More than half of them. */
export const neededOf = (stewards: number): number => Math.max(FEWEST, Math.floor(stewards / 2) + 1);

/** The last import that was proposed. */
export interface Register {
  readonly last?: {
    readonly import: string;
    /** Who has brought it, and who has confirmed it. */
    readonly by: readonly PersonId[];
    readonly parts: number;
    readonly status: 'proposed' | 'confirmed' | 'settled';
    readonly entersAt?: Instant;
    /** Where it was confirmed. */
    readonly confirmedAt?: number;
    /** Parts that are entered. */
    readonly entered: number;
  };
  /** Position at which persons were entered last. */
  readonly enteredAt?: number;
}

function evolve(state: Register, event: Recorded<RegisterEvent>): Register {
  if (event.type === 'ImportProposed') {
    const { import: id, by, parts } = event.data;
    return { ...state, last: { import: id, by: [by], parts, status: 'proposed', entered: 0 } };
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
    default:
      return state;
  }
}

export const register = { name: 'register', initial: {} as Register, evolve };

/** Whether part of an import is there at an instant, and part of it not yet. What has begun has begun: another replica's clock may be behind. */
export const isBeingEntered = ({ last }: Register, now: Instant): boolean =>
  last?.status === 'confirmed' && (last.entered > 0 || (last.entersAt !== undefined && now >= last.entersAt));

interface Context extends Bringing {
  readonly begun: Staged['begun'];
  /** How many stewards want it, with who confirms it now, and how many there are. */
  readonly wantedBy: number;
  readonly stewards: number;
  /** Of the next part, those who are no members by the register yet. */
  readonly rows: readonly Registered[];
}

/** By which numbers somebody is found who is here by another one. */
function numbersOf({ person, member, plain }: Registered): Known[] {
  const numbers = [...(member === undefined ? [] : [person]), ...(plain === undefined ? [] : [plain])];
  return numbers.map((number) => ({ person: number, member: member ?? person }));
}

export const registering = decider<RegisterEvent, Register>()({
  ...register,
  decide: {
    /** When all of it is staged. */
    ProposeImport(
      { import: id, persons, parts, renamed, missing }: ProposeImport,
      state,
      context: Context & Act,
    ): Decision<RegisterEvent> {
      const barred = mayBringIn(context) ?? underWay(state);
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

    ConfirmImport({ import: id }: ConfirmImport, { last }, context: Context & Act): Decision<RegisterEvent> {
      const barred = mayBringIn(context);
      if (barred) return refuse(barred);
      const { charter, actor, now, wantedBy, stewards } = context;
      if (last?.import !== id || last.status !== 'proposed') return refuse(registerRejections.NoSuchImport());
      if (last.by.includes(actor)) return refuse(registerRejections.OwnImport());
      if (wantedBy < neededOf(stewards)) return accept({ type: 'ImportSupported', data: { import: id, by: actor } });
      const { objections = {} } = charter.status === 'absent' ? {} : charter.rules;
      return accept({ type: 'ImportConfirmed', data: { import: id, by: actor, entersAt: after(now, objections) } });
    },

    RejectImport({ import: id, reason }: RejectImport, { last }, context: Context & Act): Decision<RegisterEvent> {
      const barred = mayBringIn(context);
      if (barred) return refuse(barred);
      const isOpen =
        last?.import === id &&
        (last.status === 'proposed' || (last.status === 'confirmed' && !isBeingEntered({ last }, context.now)));
      return isOpen
        ? accept({ type: 'ImportRejected', data: { import: id, by: context.actor, reason } })
        : refuse(registerRejections.NoSuchImport());
    },

    EnterMembers({ import: id }: EnterMembers, { last }, { rows, now }: Context & Act): Decision<RegisterEvent> {
      if (last?.import !== id || !isBeingEntered({ last }, now)) return refuse(registerRejections.NoSuchImport());
      const members = rows.filter(({ member, change }) => member === undefined && change === undefined);
      const also = {
        known: rows.flatMap(numbersOf),
        renamed: rows.flatMap(({ person, name, change }) => (change === 'renamed' ? [{ person, name }] : [])),
        missing: rows.flatMap(({ person, change }) => (change === 'missing' ? [person] : [])),
      };
      const some = Object.fromEntries(Object.entries(also).filter(([, list]) => list.length > 0));
      return accept({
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
