// The starting points for a proposal: the answers to "What do you want to decide?", and the fields that each one
// prefills.
import { parseQueryList } from '#web/kit/query.ts';
import type { Visit } from '#web/visit.ts';
import { MEASURE_KINDS, type Measure } from '#governance/proposal-state/measure.ts';
import { BARRED_BUYER } from './barred-buyer.fields.tsx';
import { CLAUSE_KINDS } from './clauses.fields.tsx';
import { ELECTION } from './election.fields.tsx';
import { EditButton } from './fields/groups.tsx';
import { ALL } from './fields/named.tsx';
import { fieldPath, type Entry, type Sheet } from './fields/sheet.ts';
import { QUOTA } from './quota.fields.tsx';
import { whyNothingToPropose } from './subjects.fields.tsx';
import { defined } from '#kernel';

/** Every kind of measure is a starting point. The others are shortcuts for common cases. */
export type StartingPoint = Measure['kind'] | ClauseStart | 'election' | 'elect-council' | 'council' | 'no-council';

type ClauseStart = 'keep' | 'ration' | 'quota' | 'barred-buyer';

export const STARTING_POINTS = {
  common: [
    'keep',
    'ration',
    'quota',
    'barred-buyer',
    'grant-role',
    'election',
    'elect-council',
    'resolution',
    'choose-one',
    'council',
    'no-council',
    'change-rules',
  ],
  materials: ['adopt-protocol', 'repeal-protocol'],
  people: ['recall-role', 'expel-member'],
  parties: ['register-party', 'ally-party', 'expel-party'],
  emergencies: [
    'raise-barrier',
    'lift-barrier',
    'mandate-rally',
    'ratify-emergency',
    'ratify-suspension',
    'repeat-hold',
  ],
} as const satisfies Readonly<Record<string, readonly StartingPoint[]>>;

export const COUNCIL_STEPS_PATH = '/proposals/new?steps=council';

export function measureKindOfStart(start: StartingPoint): Measure['kind'] {
  if (start === 'keep' || start === 'ration' || start === 'quota' || start === 'barred-buyer') return 'adopt-protocol';
  if (start === 'elect-council' || start === 'council' || start === 'no-council') return 'change-rules';
  return start === 'election' ? 'choose-one' : start;
}

/** The form that a starting point prefills: for a new proposal, or for the idea with this id. */
export function startingPointPath(start: StartingPoint, idea?: string): string {
  if (start === 'elect-council') return COUNCIL_STEPS_PATH;
  if (start === 'change-rules') return idea === undefined ? '/charter' : `/charter?idea=${idea}`;
  if (start === 'council' || start === 'no-council') {
    const query = String(new URLSearchParams({ ...defined({ idea }), ...(start === 'no-council' && { off: '1' }) }));
    return `/charter/rules/council${query && `?${query}`}`;
  }
  const form = idea === undefined ? '/proposals/new' : `/proposals/${idea}/measure`;
  return start === 'keep' ? `${form}?rule=untouchable` : `${form}?kind=${start}`;
}

function initialFieldsOf(start: StartingPoint): readonly Entry[] {
  const kind: Entry = ['kind', measureKindOfStart(start)];
  if (start === 'keep') return [kind, ['clauses.0.kind', 'untouchable']];
  if (start === 'ration' || start === 'quota')
    return [kind, ['clauses.0.kind', start === 'quota' ? QUOTA : start], ['clauses.0.window.amount', '30']];
  if (start === 'barred-buyer') return [kind, ['clauses.0.kind', BARRED_BUYER], [`clauses.0.materials.${ALL}`, 'true']];
  if (start === 'election') return [kind, [ELECTION, 'true'], ['seats', '1']];
  return start === 'choose-one' ? [kind, ['options.0.kind', 'resolution'], ['options.1.kind', 'resolution']] : [kind];
}

const PRESELECTED = [
  'title',
  'forItem',
  'person',
  'role',
  'replacesHolders',
  'from',
  'until',
  'party',
  'protocol',
  'clause',
  'barrier',
  'decision',
  'hold',
];

type Query = Readonly<Record<string, string | undefined>>;

/** Ticks the `materials` and `parties` listed in the query string, in the clause or barrier at `at`. */
function scopeFieldsFromQuery(query: Query, at: string): readonly Entry[] {
  const ticks = ['materials', 'parties'].flatMap((name) =>
    parseQueryList(query[name]).map((id): Entry => [`${at}.${name}.${id}`, 'true']),
  );
  return [['title', query['title'] ?? ''], ...ticks];
}

/**
 * The initial fields for a query such as `?kind=lift-barrier&barrier=…` or `?rule=allocation`. Empty if the query names
 * no kind.
 */
export function initialFieldsFromQuery({ query, community }: Visit): readonly Entry[] {
  const rule = CLAUSE_KINDS.find((one) => one === query['rule']);
  if (rule)
    return [
      ...initialFieldsOf('adopt-protocol'),
      ['clauses.0.kind', rule],
      ...scopeFieldsFromQuery(query, 'clauses.0'),
    ];
  const start = ([...MEASURE_KINDS, 'ration', 'quota', 'barred-buyer', 'election'] as const).find(
    (one) => one === query['kind'],
  );
  if (!start || start === 'change-rules') return [];
  if (start === 'change-charter-text') return [...initialFieldsOf(start), ['text', community?.charterText ?? '']];
  if (start === 'rename-community') return [...initialFieldsOf(start), ['name', community?.name ?? '']];
  if (start === 'raise-barrier') return [...initialFieldsOf(start), ...scopeFieldsFromQuery(query, 'scope')];
  const preset = initialFieldsOf(start).map(([name, value]): Entry => [
    name,
    (name === 'seats' && query[name]) || value,
  ]);
  return [...preset, ...PRESELECTED.map((name): Entry => [name, query[name] ?? ''])];
}

/** Buttons that switch a proposal, or one of its options, to another kind. The typed title and reasons are kept. */
export function KindSwitcher({
  sheet,
  at,
  label,
}: {
  readonly sheet: Sheet;
  readonly at: string;
  readonly label: string;
}) {
  // Rules are changed from the charter's page, and an option cannot have options.
  const excluded = ['change-rules', sheet.get(fieldPath(at, 'kind')), ...(at === '' ? [] : ['choose-one'])];
  const starts = Object.values(STARTING_POINTS)
    .flat()
    .filter(
      (start) =>
        !excluded.includes(measureKindOfStart(start)) && !whyNothingToPropose(sheet, measureKindOfStart(start)),
    );
  return (
    <details class="kinds">
      <summary>{label}</summary>
      {starts.map((start) => (
        <EditButton edit={initialFieldsOf(start).map(([name, value]) => [fieldPath(at, name), value])}>
          {sheet.words.starts[start][0]}
        </EditButton>
      ))}
    </details>
  );
}
