// The field for choosing a proposal's subject: a member, party, protocol, barrier or emergency decision.
import { awaitsFirstIdentity, type Office, findOutsidePartyOf } from '#community';
import { recentHolds } from '#custody';
import { isolate } from '#messages';
import { clauseInWords, humaniseCode } from '#web/kit/clause.ts';
import { Field, Select } from '#web/kit/form.tsx';
import { areManyMembers, listActiveParties, type Named } from '#web/kit/members.ts';
import { findRuleLink } from '#web/kit/rules.ts';
import { WithoutSignIn } from '#web/kit/without-sign-in.tsx';
import type { Measure } from '#governance/proposal-state/measure.ts';
import { SEARCH } from './fields/choices.ts';
import { EditButton } from './fields/groups.tsx';
import { fieldPath, type Input, type Sheet } from './fields/sheet.ts';
import { listWonTerms } from '#governance/protocol-status/won-terms.queries.ts';

/** The values of a subject's properties, in the order of its `keys`. */
type Ids = readonly string[];

export interface Subject {
  /** The measure's properties that identify the subject. Query parameters with the same names preselect it. */
  readonly keys: readonly [string, ...string[]];
  readonly label: string;
  readonly hint?: string | undefined;
  /** The message to show when there is nothing to choose from. */
  readonly none: string;
  readonly choices: readonly Ids[];
  readonly name: (ids: Ids) => string;
}

/** The members who can be given a role. That takes a sign-in. */
const listCandidates = ({ visit, choices }: Sheet) =>
  choices.members.filter(({ id }) => !awaitsFirstIdentity(visit.people, id));

/** The representatives of outside parties follow the members. They can only become auditors. */
export function listAllCandidates(sheet: Sheet): Named[] {
  const { visit } = sheet;
  const outsiders = [...visit.people.representative.scan()].flatMap(({ person: id, until }) => {
    const party = visit.now < until && findOutsidePartyOf(visit.people, id);
    return party
      ? { id, name: visit.words.parties.onlyAsAuditor({ name: visit.name(id), party: visit.name(party) }) }
      : [];
  });
  return [...listCandidates(sheet), ...new Map(outsiders.map((one) => [one.id, one])).values()];
}

function candidateChoices(sheet: Sheet): Subject {
  const names = new Map(listAllCandidates(sheet).map((one) => [one.id, one.name]));
  const choices = Array.from(names.keys(), (id) => [id]);
  const name = ([id = '']: Ids): string => names.get(id) ?? sheet.visit.name(id);
  return { ...sheet.words.subjects.member, keys: ['person'], choices, name };
}

/** Adds a note on who is missing from the candidates. It is unfolded if the writer came to propose one of them. */
export const withSignInNote = <T,>(sheet: Sheet, input: Input<T>): Input<T> => ({
  ...input,
  show: (at, before) => (
    <>
      {input.show(at, before)}
      <WithoutSignIn
        visit={sheet.visit}
        need="role"
        open={awaitsFirstIdentity(sheet.visit.people, sheet.get(fieldPath(at, 'person')))}
      />
    </>
  ),
});

export function subjectChoicesFor(sheet: Sheet, kind: Measure['kind']): Subject | undefined {
  const { visit, choices } = sheet;
  const words = sheet.words.subjects;
  const { governance, mandates } = choices;
  const nameOfFirstId = ([id = '']: Ids): string => visit.name(id);
  const protocolTitleOf = ([code = '']: Ids): string => findRuleLink(governance, code)?.title ?? humaniseCode(code);
  const listOutsiderIds = () =>
    [...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')].map(({ id }) => id);
  switch (kind) {
    case 'grant-role':
      return candidateChoices(sheet);
    case 'expel-member':
      return { ...words.member, keys: ['person'], choices: choices.members.map(({ id }) => [id]), name: nameOfFirstId };
    case 'recall-role':
      return {
        ...words.holder,
        keys: ['person', 'role'],
        choices: [...visit.people.role.scan(), ...listWonTerms(governance)].map((row) => [row.person, row.role]),
        name: ([person = '', role]) => `${isolate(visit.name(person))}: ${sheet.words.roles[role as Office][0]}`,
      };
    case 'ally-party': {
      const others = listOutsiderIds().filter((id) => visit.people.party.get(id)?.standing !== 'allied');
      return { ...words.party, keys: ['party'], choices: others.map((id) => [id]), name: nameOfFirstId };
    }
    case 'expel-party': {
      const all = [...listOutsiderIds(), ...listActiveParties(visit, 'facility').map(({ id }) => id)];
      return { ...words.party, keys: ['party'], choices: all.map((id) => [id]), name: nameOfFirstId };
    }
    case 'repeal-protocol':
      return {
        ...words.protocol,
        keys: ['protocol'],
        choices: [...governance.protocol.scan()].map(({ key }) => [key]),
        name: protocolTitleOf,
      };
    case 'lift-barrier':
      return {
        ...words.barrier,
        keys: ['barrier'],
        choices: [...mandates.barrier.scan()]
          .filter(({ state, liftedUntil, until }) => until > visit.now && (state === 'raised' || liftedUntil !== null))
          .map(({ key }) => [key]),
        name: ([id = '']) => mandates.barrier.get(id)?.title ?? '',
      };
    case 'ratify-emergency':
      return {
        ...words.decision,
        keys: ['decision'],
        choices: [...mandates.decision.scan()].filter(({ ratified }) => !ratified).map(({ key }) => [key]),
        name: ([id = '']) => (governance.proposal.get(id) ?? mandates.barrier.get(id))?.title ?? '',
      };
    case 'ratify-suspension':
      return {
        ...words.suspension,
        keys: ['protocol', 'clause'],
        choices: [...governance.protocol.scan()].flatMap(({ key, suspended }) =>
          suspended.map(({ clause }) => [key, clause]),
        ),
        name([code = '', id]) {
          const clauses = governance.protocol.get(code)?.clauses ?? [];
          const clause = clauses.find((one) => one.id === id);
          return clause
            ? `${isolate(protocolTitleOf([code]))}: ${clauseInWords(visit, clause)}`
            : protocolTitleOf([code]);
        },
      };
    case 'repeat-hold':
      return {
        ...words.hold,
        keys: ['hold'],
        choices: recentHolds(choices.holds, visit.now).map(({ key }) => [key]),
        name: ([id = '']) => choices.holds.hold.get(id)?.location ?? '',
      };
    default:
      return undefined;
  }
}

export const subjectIdsOf = ({ keys }: Subject, measure: object): Ids =>
  keys.map((key) => (measure as Readonly<Record<string, string>>)[key] as string);

/**
 * A message saying that this kind of proposal has no possible subject, such as no barrier to lift. Undefined if there
 * is one, or if the list is empty only because of a search.
 */
export function whyNothingToPropose(sheet: Sheet, kind: Measure['kind']): string | undefined {
  const subject = subjectChoicesFor(sheet, kind);
  return subject?.choices.length === 0 && sheet.get(SEARCH) === '' ? subject.none : undefined;
}

/**
 * The drop-down list for choosing a proposal's subject. Some subjects need two ids, such as a protocol and a clause.
 * The one field then holds both, as in `copper/kept-here`, and is named after the first.
 */
export function subjectInput(sheet: Sheet, subject: Subject): Input<object> {
  const { keys, label, hint, none, choices, name } = subject;
  const subjectFieldName = (at: string): string => fieldPath(at, keys[0]);
  const submittedValueAt = (at: string): string =>
    keys
      .map((key) => sheet.get(fieldPath(at, key)))
      .filter(Boolean)
      .join('/');
  // Show the current subject even if it is no longer offered, or it would be dropped silently.
  const choicesIncludingCurrent = (before?: object) =>
    new Map([...choices, ...(before ? [subjectIdsOf(subject, before)] : [])].map((ids) => [ids.join('/'), ids]));
  return {
    fill: (measure, at) => [[subjectFieldName(at), subjectIdsOf(subject, measure).join('/')]],
    read(at, before) {
      const ids = choicesIncludingCurrent(before).get(submittedValueAt(at));
      return ids
        ? Object.fromEntries(keys.map((key, n) => [key, ids[n]]))
        : sheet.addError(subjectFieldName(at), label, 'isIn');
    },
    show(at, before) {
      const options = [...choicesIncludingCurrent(before)].map(([value, ids]) => [value, name(ids)] as const);
      return (
        <Select
          visit={sheet.visit}
          name={subjectFieldName(at)}
          label={label}
          hint={options.length === 0 ? none : hint}
          value={submittedValueAt(at)}
          options={[['', sheet.words.choose], ...options]}
          required
        />
      );
    },
  };
}

/** A search box, shown if the community has too many members to list. */
export function MemberSearch({ sheet }: { readonly sheet: Sheet }) {
  const { visit, words } = sheet;
  if (!areManyMembers(visit)) return null;
  return (
    <div class="another">
      <Field visit={visit} name={SEARCH} {...words.search} value={sheet.get(SEARCH)} type="search" />
      <EditButton edit={[['find', '']]} look="btn line">
        {visit.words.decisions.find}
      </EditButton>
    </div>
  );
}
