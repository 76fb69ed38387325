// The fields of a protocol's clauses.
import type { BarrierResponse, Clause, ClauseKind, Untouchable } from '#community';
import type { Role } from '#kernel';
import { clauseInWords, materialInWords } from '#web/kit/clause.ts';
import { faultIn } from '#web/kit/form.tsx';
import { byKind, EditButton, group, list, Part, unlessBlank, type Inputs } from './fields/groups.tsx';
import { anyParties, bound, materials, outsider, outsiders, roleOptions, roles } from './fields/named.tsx';
import { shares } from './fields/shares.tsx';
import { join, type Input, type Sheet } from './fields/sheet.ts';
import { count, duration, flag, mass, pick, text } from './fields/values.tsx';

/** The default id for a new clause of each kind. The form offers the kinds in this order. */
const IDS: Readonly<Record<ClauseKind, string>> = {
  untouchable: 'kept-here',
  'certified-keeper': 'keepers',
  'two-person': 'two-people',
  dwell: 'not-too-long',
  reporting: 'reports',
  allocation: 'shares',
  'barrier-response': 'defence',
};
export const CLAUSE_KINDS = Object.keys(IDS) as readonly ClauseKind[];

/** Names the materials that the protocols in force already keep from all outsiders. */
function keptAlready({ choices, words, visit }: Sheet): string | undefined {
  const kept = [...choices.governance.protocol.scan()]
    .filter(({ until }) => until === null)
    .flatMap(({ clauses: all }) => all as readonly Clause[])
    .flatMap((one) => (one.kind === 'untouchable' && one.parties === 'all-external' ? one.materials : []))
    .filter((code) => code !== 'all');
  return kept.length > 0
    ? words.already(visit.say.list([...new Set(kept)].map((code) => materialInWords(visit, code))))
    : undefined;
}

/** A list input in which each item grants something to one outside party. */
function perParty<T extends { readonly party: string }>(
  sheet: Sheet,
  words: { readonly title: string; readonly hint: string; readonly add: string; readonly remove: string },
  inputs: Inputs<T>,
): Input<readonly T[]> {
  return list(sheet, {
    item: group<T>(sheet, { party: outsider(sheet, { label: sheet.words.clauses.party }), ...inputs }),
    remove: words.remove,
    frame: (fields, { at, n }) => (
      <Part sheet={sheet} first={`${at}.party.id`} title={`${words.title} ${n}`}>
        {fields}
      </Part>
    ),
    adding: (next) => (
      <div class="another">
        <EditButton edit={[[`${next}.party.id`, '']]} look="btn line">
          {words.add}
        </EditButton>
        <span class="hint">{words.hint}</span>
      </div>
    ),
  });
}

function untouchable(sheet: Sheet): Input<Untouchable> {
  const words = sheet.words.clauses;
  const protocols = [...sheet.choices.governance.protocol.scan()].map(({ key, title }) => [key, title] as const);
  const mandates = perParty<NonNullable<Untouchable['mandates']>[number]>(sheet, words.mandate, {
    protocol: pick(sheet, { label: words.mandate.protocol }, protocols),
  });
  const inputs = {
    exceptions: outsiders(sheet, words.stillHave),
    carriers: outsiders(sheet, words.carriers, 'carrier'),
    parties: bound(sheet),
    quotas: perParty<NonNullable<Untouchable['quotas']>[number]>(sheet, words.quota, {
      quantity: mass(sheet, { label: words.quota.quantity }),
      window: duration(sheet, { label: words.quota.window }),
    }),
    mandates: {
      ...mandates,
      // A mandate refers to another protocol, so offer mandates only if one exists.
      show: (at, before) => (protocols.length > 0 || before) && mandates.show(at, before),
    },
    freesProducts: flag(sheet, words.frees),
  } satisfies Inputs<Untouchable>;
  const kept = materials(sheet, { label: words.which, hint: keptAlready(sheet) });
  return group<Untouchable>(sheet, { materials: kept }, { label: words.exceptions, inputs });
}

function barrierResponse(sheet: Sheet): Input<BarrierResponse> {
  const words = sheet.words.clauses;
  const closure = group<NonNullable<BarrierResponse['closes']>>(sheet, {
    attempts: {
      ...count(sheet, words.attempts, 100),
      show: count(sheet, { ...words.attempts, isOptional: true }, 100).show,
    },
    within: duration(sheet, { label: words.within }),
    lasting: duration(sheet, { label: words.lasting }),
  });
  const fields = group<BarrierResponse>(sheet, {
    materials: materials(sheet, { label: words.which }),
    closes: unlessBlank(sheet, closure),
    hands: roles(sheet, { ...words.hands, isOptional: true }),
    freesProducts: flag(sheet, words.frees),
  });
  return {
    ...fields,
    read(at, before) {
      const clause = fields.read(at, before);
      if (!clause?.closes && !clause?.hands) sheet.fault(`${at}.closes.attempts`, words.attempts.label, 'noResponse');
      return clause;
    },
  };
}

function clause(sheet: Sheet): Input<Clause> {
  const words = sheet.words.clauses;
  const which = { materials: materials(sheet, { label: words.which }) };
  const freesProducts = flag(sheet, words.frees);
  const exempt = { exceptions: anyParties(sheet, { label: words.exempt }) };
  const second = (before?: Role) =>
    pick(sheet, { label: words.second }, roleOptions(sheet, before && [before]), 'keeper');
  return byKind<Clause>(sheet, words.add, {
    untouchable: () => untouchable(sheet),
    'certified-keeper': () =>
      group(
        sheet,
        { ...which, roles: roles(sheet, { label: words.receivers }) },
        { label: words.exceptions, inputs: { ...exempt, freesProducts } },
      ),
    'two-person': () =>
      group(sheet, { ...which, second: { ...second(), show: (at, was) => second(was).show(at) }, freesProducts }),
    dwell: () =>
      group(
        sheet,
        { ...which, longest: duration(sheet, { label: words.longest }) },
        { label: words.exceptions, inputs: exempt },
      ),
    reporting: () =>
      group(
        sheet,
        {
          ...which,
          report: text(sheet, { label: words.report }, 1000, 2),
          every: duration(sheet, { label: words.every }),
          closes: flag(sheet, words.overdue),
        },
        { label: words.exceptions, inputs: exempt },
      ),
    allocation: () =>
      group(sheet, { ...which, shares: shares(sheet), days: count(sheet, { label: words.shares.days }, 366) }),
    'barrier-response': () => barrierResponse(sheet),
  });
}

/** Gives each new clause an id that no current or earlier clause uses. */
function withIds(all: readonly Clause[], before: readonly Clause[]): readonly Clause[] {
  const taken = new Set(before.map(({ id }) => id));
  return all.map((one) => {
    if (taken.has(one.id)) return one;
    let id = IDS[one.kind];
    for (let n = 2; taken.has(id); n += 1) id = `${IDS[one.kind]}-${n}`;
    taken.add(id);
    return { ...one, id };
  });
}

/** A protocol needs at least one clause: without any it would enforce nothing. */
export function clauses(sheet: Sheet): Input<readonly Clause[]> {
  const { visit } = sheet;
  const words = sheet.words.clauses;
  const item = clause(sheet);
  const all = list<Clause>(sheet, {
    item,
    remove: words.remove,
    fewest: 1,
    frame(fields, { at, before }) {
      const kind = CLAUSE_KINDS.find((one) => one === sheet.get(join(at, 'kind')));
      const part = (
        <Part sheet={sheet} first={join(at, 'kind')} title={kind ? words.name[kind] : words.add}>
          {fields}
        </Part>
      );
      if (!before) return <section>{part}</section>;
      // An existing clause is collapsed to a one-sentence summary until the writer opens it to edit.
      return (
        <section class="fold">
          <details open={visit.refused !== undefined || sheet.isEdit}>
            <summary>{clauseInWords(visit, before)}</summary>
            {part}
          </details>
        </section>
      );
    },
    adding(next, present) {
      const at = next.slice(0, next.lastIndexOf('.'));
      const fault = faultIn(visit, at);
      return (
        <details id={at.replaceAll('.', '-')} class={fault ? 'kinds bad' : 'kinds'} open={present.length === 0}>
          <summary>{present.length === 0 ? words.first : words.add}</summary>
          {fault && <span class="err">{fault}</span>}
          {CLAUSE_KINDS.map((kind) => (
            <EditButton edit={[[join(next, 'kind'), kind]]}>{words.name[kind]}</EditButton>
          ))}
        </details>
      );
    },
  });
  return {
    ...all,
    read(at, before = []) {
      const read = all.read(at, before);
      return read ? withIds(read, before) : sheet.fault(at, words.first, 'noRule');
    },
  };
}
