// The fields of a protocol's clauses.
import { isForCouncil, type BarrierResponse, type Clause, type ClauseKind, type Untouchable } from '#community';
import { UNITS } from '#kernel';
import { clauseInWords, materialInWords } from '#web/kit/clause.ts';
import { fieldErrorOf } from '#web/kit/form.tsx';
import { BARRED_BUYER, withBarredBuyerForm } from './barred-buyer.fields.tsx';
import {
  inputByKind,
  EditButton,
  groupInput,
  listInput,
  TitledFieldset,
  optionalInput,
  type Inputs,
} from './fields/groups.tsx';
import {
  anyPartiesInput,
  boundPartiesInput,
  materialsInput,
  outsiderInput,
  outsidersInput,
  roleOptions,
  rolesInput,
} from './fields/named.tsx';
import { sharesInput } from './fields/shares.tsx';
import { fieldPath, type Input, type Sheet } from './fields/sheet.ts';
import { countInput, durationInput, checkboxInput, quantityInput, selectInput, textInput } from './fields/values.tsx';
import { QUOTA, quotaInputs, withQuotaForm } from './quota.fields.tsx';

/** The default id for a new clause of each kind. The form offers the kinds in this order. */
const DEFAULT_CLAUSE_IDS: Readonly<Record<ClauseKind, string>> = {
  untouchable: 'kept-here',
  ration: 'ration',
  'certified-keeper': 'keepers',
  'two-person': 'two-people',
  dwell: 'not-too-long',
  reporting: 'reports',
  allocation: 'shares',
  'barrier-response': 'defence',
};
export const CLAUSE_KINDS = Object.keys(DEFAULT_CLAUSE_IDS) as readonly ClauseKind[];

/** Names the materials that the protocols in force already keep from all outsiders. */
function describeProtectedMaterials({ choices, words, visit }: Sheet): string | undefined {
  const kept = [...choices.governance.protocol.scan()]
    .filter(({ until }) => until === null)
    .flatMap(({ clauses: all }) => all)
    .flatMap((one) => (one.kind === 'untouchable' && one.parties === 'all-external' ? one.materials : []))
    .filter((code) => code !== 'all');
  return kept.length > 0
    ? words.already({ materials: visit.say.list([...new Set(kept)].map((code) => materialInWords(visit, code))) })
    : undefined;
}

/** A list input in which each item is an exemption for one outside party, such as a quota or a mandate. */
function perPartyListInput<T extends { readonly party: string }>(
  sheet: Sheet,
  words: { readonly title: string; readonly hint: string; readonly add: string; readonly remove: string },
  inputs: Inputs<T>,
): Input<readonly T[]> {
  return listInput(sheet, {
    item: groupInput<T>(sheet, { party: outsiderInput(sheet, { label: sheet.words.clauses.party }), ...inputs }),
    remove: words.remove,
    frame: (fields, { at, n }) => (
      <TitledFieldset sheet={sheet} first={`${at}.party.id`} title={`${words.title} ${n}`}>
        {fields}
      </TitledFieldset>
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

function untouchableClauseInput(sheet: Sheet): Input<Untouchable> {
  const words = sheet.words.clauses;
  // A council's protocol never satisfies a mandate of the members.
  const protocols = [...sheet.choices.governance.protocol.scan()]
    .filter((one) => !isForCouncil(one))
    .map(({ key, title }) => [key, title] as const);
  const mandates = perPartyListInput<NonNullable<Untouchable['mandates']>[number]>(sheet, words.mandate, {
    protocol: selectInput(sheet, { label: words.mandate.protocol }, protocols),
  });
  const inputs = {
    exceptions: outsidersInput(sheet, words.stillHave),
    carriers: outsidersInput(sheet, words.carriers, 'carrier'),
    parties: boundPartiesInput(sheet),
    quotas: perPartyListInput<NonNullable<Untouchable['quotas']>[number]>(sheet, words.quota, quotaInputs(sheet)),
    mandates: {
      ...mandates,
      // A mandate refers to another protocol, so offer mandates only if one exists.
      show: (at, before) => (protocols.length > 0 || before) && mandates.show(at, before),
    },
    freesProducts: checkboxInput(sheet, words.frees),
  } satisfies Inputs<Untouchable>;
  const kept = materialsInput(sheet, { label: words.which, hint: describeProtectedMaterials(sheet) });
  return groupInput<Untouchable>(sheet, { materials: kept }, { label: words.exceptions, inputs });
}

function barrierResponseInput(sheet: Sheet): Input<BarrierResponse> {
  const words = sheet.words.clauses;
  const closure = groupInput<NonNullable<BarrierResponse['closes']>>(sheet, {
    attempts: {
      ...countInput(sheet, words.attempts, 100),
      show: countInput(sheet, { ...words.attempts, isOptional: true }, 100).show,
    },
    within: durationInput(sheet, { label: words.within }),
    lasting: durationInput(sheet, { label: words.lasting }),
  });
  const fields = groupInput<BarrierResponse>(sheet, {
    materials: materialsInput(sheet, { label: words.which }),
    closes: optionalInput(sheet, closure),
    hands: rolesInput(sheet, { ...words.hands, isOptional: true }),
    freesProducts: checkboxInput(sheet, words.frees),
  });
  return {
    ...fields,
    read(at, before) {
      const clause = fields.read(at, before);
      if (!clause?.closes && !clause?.hands)
        sheet.addError(`${at}.closes.attempts`, words.attempts.label, 'noResponse');
      return clause;
    },
  };
}

function clauseInput(sheet: Sheet): Input<Clause> {
  const words = sheet.words.clauses;
  const which = { materials: materialsInput(sheet, { label: words.which }) };
  const freesProducts = checkboxInput(sheet, words.frees);
  const exempt = { exceptions: anyPartiesInput(sheet, { label: words.exempt }) };
  return inputByKind<Clause>(sheet, words.add, {
    untouchable: () => untouchableClauseInput(sheet),
    ration: () =>
      groupInput(sheet, {
        ...which,
        quantity: quantityInput(sheet, words.ration, UNITS),
        window: durationInput(sheet, { label: words.quota.window }),
      }),
    'certified-keeper': () =>
      groupInput(
        sheet,
        { ...which, roles: rolesInput(sheet, { label: words.receivers }) },
        { label: words.exceptions, inputs: { ...exempt, freesProducts } },
      ),
    'two-person': () =>
      groupInput(sheet, {
        ...which,
        second: selectInput(sheet, { label: words.second }, roleOptions(sheet), 'keeper'),
        freesProducts,
      }),
    dwell: () =>
      groupInput(
        sheet,
        { ...which, longest: durationInput(sheet, { label: words.longest }) },
        { label: words.exceptions, inputs: exempt },
      ),
    reporting: () =>
      groupInput(
        sheet,
        {
          ...which,
          report: textInput(sheet, { label: words.report, publicWhen: 'enacted' }, 1000, 2),
          every: durationInput(sheet, { label: words.every }),
          closes: checkboxInput(sheet, words.overdue),
        },
        { label: words.exceptions, inputs: exempt },
      ),
    allocation: () =>
      groupInput(sheet, {
        ...which,
        shares: sharesInput(sheet),
        days: countInput(sheet, { label: words.shares.days }, 366),
      }),
    'barrier-response': () => barrierResponseInput(sheet),
  });
}

/** Gives each new clause an id that no current or earlier clause uses. */
function assignClauseIds(all: readonly Clause[], before: readonly Clause[]): readonly Clause[] {
  const taken = new Set(before.map(({ id }) => id));
  return all.map((one) => {
    if (taken.has(one.id)) return one;
    let id = DEFAULT_CLAUSE_IDS[one.kind];
    for (let n = 2; taken.has(id); n += 1) id = `${DEFAULT_CLAUSE_IDS[one.kind]}-${n}`;
    taken.add(id);
    return { ...one, id };
  });
}

/**
 * The input for a protocol's list of clauses. It requires at least one, because a protocol without clauses would
 * enforce nothing.
 */
export function clauseListInput(sheet: Sheet): Input<readonly Clause[]> {
  const { visit } = sheet;
  const words = sheet.words.clauses;
  const item = withBarredBuyerForm(sheet, withQuotaForm(sheet, clauseInput(sheet)));
  // The mistake for which a vote was taken back may be in any clause.
  const isCorrection = Boolean(sheet.choices.governance.proposal.get(visit.params['proposal'] ?? '')?.corrects);
  const all = listInput<Clause>(sheet, {
    item,
    remove: words.remove,
    fewest: 1,
    frame(fields, { at, before }) {
      const titles = { ...words.name, [QUOTA]: words.quota.title, [BARRED_BUYER]: words.barred.title };
      const title = new Map(Object.entries(titles)).get(sheet.get(fieldPath(at, 'kind')));
      const part = (
        <TitledFieldset sheet={sheet} first={fieldPath(at, 'kind')} title={title ?? words.add}>
          {fields}
        </TitledFieldset>
      );
      if (!before) return <section>{part}</section>;
      // An existing clause is collapsed to a one-sentence summary until the writer opens it to edit.
      return (
        <section class="fold">
          <details open={visit.refused !== undefined || sheet.isEdit || isCorrection}>
            <summary>{clauseInWords(visit, before)}</summary>
            {part}
          </details>
        </section>
      );
    },
    adding(next, present) {
      const at = next.slice(0, next.lastIndexOf('.'));
      const fault = fieldErrorOf(visit, at);
      return (
        <details id={at.replaceAll('.', '-')} class={fault ? 'kinds bad' : 'kinds'} open={present.length === 0}>
          <summary>{present.length === 0 ? words.first : words.add}</summary>
          {fault && <span class="err">{fault}</span>}
          {CLAUSE_KINDS.map((kind) => (
            <EditButton edit={[[fieldPath(next, 'kind'), kind]]}>{words.name[kind]}</EditButton>
          ))}
        </details>
      );
    },
  });
  return {
    ...all,
    read(at, before = []) {
      const read = all.read(at, before);
      if (read) return assignClauseIds(read, before);
      // A quota that is filled in wrongly reads as nothing, and has its own errors.
      return sheet.keysUnder(at).length > 0 && !sheet.isSound ? undefined : sheet.addError(at, words.first, 'noRule');
    },
  };
}
