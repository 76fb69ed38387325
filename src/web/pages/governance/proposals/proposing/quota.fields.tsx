// The short form for a quota. It writes an `untouchable` clause that binds one party, and exempts it up to an amount.
import { coversMaterial, soleQuotaOf, type Clause, type Quota, type Untouchable } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { describeMaterials } from '#web/kit/clause.ts';
import { groupInput } from './fields/groups.tsx';
import { materialsInput, outsiderInput } from './fields/named.tsx';
import { fieldPath, type Entry, type Input, type Sheet } from './fields/sheet.ts';
import { durationInput, quantityInput } from './fields/values.tsx';

/** The kind that the form gives such a clause. It is never stored. */
export const QUOTA = 'quota';

export const quotaInputs = (sheet: Sheet) => ({
  quantity: quantityInput(
    sheet,
    { label: sheet.words.clauses.quota.quantity, hint: sheet.visit.words.clauses.quotaTerms },
    ['KGM', 'TNE', 'GRM'],
  ),
  window: durationInput(sheet, { label: sheet.words.clauses.quota.window }),
});

type Answers = Quota & Pick<Untouchable, 'materials'>;

function answersOf(clause: Clause | undefined): Answers | undefined {
  const quota = clause && soleQuotaOf(clause);
  return quota && { ...quota, materials: clause.materials };
}

const toClause = ({ materials, ...quota }: Answers, id = ''): Untouchable => ({
  kind: 'untouchable',
  id,
  materials,
  parties: [quota.party],
  exceptions: [],
  quotas: [quota],
  // A quota does not carry over to products, so without this the party could get none of them.
  freesProducts: true,
});

const restricts = (clause: Untouchable, { party, materials }: Answers): boolean =>
  (clause.parties === 'all-external' || clause.parties.includes(party)) &&
  !clause.exceptions.includes(party) &&
  (materials === 'all' || materials.some((code) => coversMaterial(clause, code)));

interface Restriction {
  readonly protocol: string;
  readonly title: string;
  readonly index: number;
  readonly clause: Untouchable;
}

/**
 * The clauses in force that already keep a material from the party. A quota exempts only from its own clause, so it
 * belongs in those.
 */
const findRestrictions = ({ choices }: Sheet, answers: Answers): Restriction[] =>
  [...choices.governance.protocol.scan()].flatMap(({ key: protocol, title, clauses }) =>
    clauses.flatMap((clause, index) =>
      clause.kind === 'untouchable' && restricts(clause, answers) ? { protocol, title, index, clause } : [],
    ),
  );

const areSameMaterials = (a: Answers['materials'], b: Answers['materials']): boolean =>
  a === 'all' || b === 'all' ? a === b : a.length === b.length && a.every((code) => b.includes(code));

interface OfferProps extends Restriction {
  readonly sheet: Sheet;
  readonly answers: Answers;
}

/**
 * Leads to the form that changes the restricting protocol. A quota covers every material of its clause, so it is filled
 * in only if those are the materials that were ticked.
 */
function ChangeInsteadOffer({ sheet, answers, protocol, title, index, clause }: OfferProps) {
  const words = sheet.words.clauses.quota;
  if (!areSameMaterials(clause.materials, answers.materials))
    return (
      <p>
        {words.otherMaterials({ title, materials: describeMaterials(sheet.visit, clause) })}{' '}
        <a href={`/protocols/${protocol}/change`}>{words.change({ title })}</a>
      </p>
    );
  const { quotas = [] } = clause;
  const own = quotas.findIndex(({ party }) => party === answers.party);
  const at = `clauses.${index}${soleQuotaOf(clause) ? '' : `.quotas.${own === -1 ? quotas.length : own}`}`;
  const fields = groupInput<Quota>(sheet, quotaInputs(sheet)).fill(answers, at);
  const query = new URLSearchParams(Object.fromEntries([...fields, [`${at}.party.id`, answers.party]]));
  return (
    <div class="acts">
      <ButtonLink href={`/protocols/${protocol}/change?${query}`}>{words.putInto({ title })}</ButtonLink>
    </div>
  );
}

/** The fields that `ChangeInsteadOffer` has put in a link. */
export const quotaFieldsFromQuery = ({ visit }: Sheet): Entry[] =>
  Object.entries(visit.query).flatMap(([name, value = '']): Entry[] =>
    /^clauses\.\d+\.(quotas\.\d+\.)?(party\.id|(quantity|window)\.(amount|unit))$/.test(name) ? [[name, value]] : [],
  );

/** Extends the input for any clause with the short form. */
export function withQuotaForm(sheet: Sheet, other: Input<Clause>): Input<Clause> {
  const words = sheet.words.clauses;
  const fields = groupInput<Answers>(sheet, {
    materials: materialsInput(sheet, { label: words.which }),
    ...quotaInputs(sheet),
    party: outsiderInput(sheet, { label: words.quota.buyer }, words.quota.adding),
  });
  const isQuota = (at: string): boolean => sheet.get(fieldPath(at, 'kind')) === QUOTA;
  function readAnswers(at: string, before?: Clause): Answers | undefined {
    const { materials, quantity, window, party }: Partial<Answers> = fields.read(at, answersOf(before)) ?? {};
    return materials && quantity && window && party ? { materials, party, quantity, window } : undefined;
  }
  // Only a new quota is checked, because a changed one would find its own earlier version in force.
  const isNew = (before?: Clause): boolean => answersOf(before) === undefined;
  return {
    fill(clause, at) {
      const answers = answersOf(clause);
      return answers ? [[fieldPath(at, 'kind'), QUOTA], ...fields.fill(answers, at)] : other.fill(clause, at);
    },
    read(at, before) {
      if (!isQuota(at)) return other.read(at, before);
      const answers = readAnswers(at, before);
      if (answers && isNew(before) && findRestrictions(sheet, answers).length > 0)
        sheet.addError(fieldPath(at, 'materials'), words.which, 'restrictedAlready');
      return answers && toClause(answers, before?.id);
    },
    show(at, before) {
      if (!isQuota(at)) return other.show(at, before);
      const answers = sheet.visit.refused && isNew(before) ? readAnswers(at) : undefined;
      return (
        <>
          <input type="hidden" name={fieldPath(at, 'kind')} value={QUOTA} />
          {answers &&
            findRestrictions(sheet, answers).map((one) => (
              <ChangeInsteadOffer sheet={sheet} answers={answers} {...one} />
            ))}
          {fields.show(at, answersOf(before))}
          <p class="soft apart">{words.quota.products}</p>
        </>
      );
    },
  };
}
