// What a proposal would do, in sentences. Pure.
import type { Clause } from '#community';
import {
  isElection,
  proposalFor,
  retitled,
  type GovernanceTables,
  type Measure,
  type Option,
  type ProposalRow,
} from '#governance';
import { rulesInWords, type RuleChange } from '#community/charter/pages/changes.ts';
import { materialInWords, measureInWords } from '#web/kit/clause.ts';
import { ruleNamed } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { isStatement, stageOf } from './state.ts';

export interface OptionShown {
  readonly title: string;
  /** Absent if it only repeats the title. */
  readonly prose: string | undefined;
  readonly says: readonly string[];
  readonly isChosen: boolean;
}

export interface Effect {
  /** One each; new words in them are marked. */
  readonly sentences: readonly string[];
  readonly rules: readonly RuleChange[];
  readonly options: readonly OptionShown[];
  /** The protocol in force that most of it says already. */
  readonly inForce: string | undefined;
  readonly requires: ReturnType<typeof requirementsOf>;
}

const titlesIn = (tables: GovernanceTables | undefined) => (id: string) => tables && ruleNamed(tables, id)?.title;

/** All that a measure does, a sentence each. With the tables, protocols and barriers go by their titles. */
export function saysOf(visit: Visit, measure: Measure, tables?: GovernanceTables): readonly string[] {
  if (isElection(measure))
    return measure.options.map((option) => {
      const { title, prose, says } = optionShown(visit, option, tables);
      return `${title}: ${[prose ?? [], says].flat().join(' ')}`;
    });
  return [
    ...measureInWords(visit, measure, undefined, titlesIn(tables)),
    ...rulesInWords(visit, measure).map(({ rule, becomes }) => `${rule}: ${becomes}`),
  ];
}

/** A text without words of its own stores its title as its prose. undefined for such a text. */
export function ownProse(visit: Visit, { title, prose, measure }: Pick<ProposalRow, 'title' | 'prose' | 'measure'>) {
  const asTitle = retitled({ title: prose, measure }, (person) => visit.nameOf(person), visit.say.language).title;
  return asTitle === title ? undefined : prose;
}

function optionShown(visit: Visit, option: Option, tables?: GovernanceTables) {
  const { title, measure } = option;
  const says = isStatement(measure) ? [visit.words.decisions.nothingElse] : saysOf(visit, measure, tables);
  return { title, prose: ownProse(visit, option), says: says.filter((one) => one !== `${title}.`) };
}

export function effectOf(visit: Visit, tables: GovernanceTables, row: ProposalRow): Effect {
  const measure = row.measure as Measure;
  const requires = requirementsOf(visit, tables, row);
  if (isElection(measure)) {
    const options = measure.options.map((one) => ({
      ...optionShown(visit, one, tables),
      isChosen: one.option === row.elected,
    }));
    return { sentences: [], rules: [], options, inForce: undefined, requires };
  }
  const isAhead = ['undecided', 'waiting'].includes(stageOf(tables, row));
  const compared = measure.kind === 'adopt-protocol' && isAhead ? tables.protocol.get(measure.protocol) : undefined;
  const before = compared && { clauses: compared.clauses as readonly Clause[] };
  return {
    sentences: [
      ...(isStatement(measure) ? [visit.words.decisions.nothingElse] : []),
      ...measureInWords(visit, measure, before, titlesIn(tables)),
    ],
    rules: rulesInWords(visit, measure),
    options: [],
    inForce: compared?.title,
    requires,
  };
}

/** The proposals that it depends on. The title is absent where the reader may not see one. */
const requirementsOf = ({ viewer }: Visit, tables: GovernanceTables, { requires }: ProposalRow) =>
  (requires as readonly string[]).map((id) => ({ id, title: proposalFor(tables, viewer, id)?.title }));

/** "nobody from outside gets our glass": if that is all that it does, and while it may still pass. */
export function headlineOf(visit: Visit, tables: GovernanceTables, row: ProposalRow): string | undefined {
  const measure = row.measure as Measure;
  const [clause, ...more] = measure.kind === 'adopt-protocol' ? measure.clauses : [];
  if (stageOf(tables, row) !== 'undecided' || clause?.kind !== 'untouchable' || more.length > 0) return undefined;
  const { parties, materials, exceptions, quotas = [], mandates = [] } = clause;
  if (parties !== 'all-external' || materials === 'all' || [exceptions, quotas, mandates].flat().length > 0)
    return undefined;
  const known = (tables.protocol.get(row.protocol ?? '')?.clauses ?? []) as readonly Clause[];
  const already = known.flatMap((one) => (one.materials === 'all' ? [] : one.materials));
  const added = materials.filter((code) => !already.includes(code));
  return added.length === 0 || added.length > 3
    ? undefined
    : visit.words.decisions.nobodyGets(
        visit.say.list(
          added.map((code) => materialInWords(visit, code)),
          'disjunction',
        ),
      );
}
