// Describes a proposal, a protocol, a lot or the charter at one point in time, as texts that can be compared.
import { communityView, FOUNDING_RULES, readCommunity, type Clause } from '#community';
import { RULE_GROUPS } from '#web/pages/community/charter/charter.page.tsx';
import { describeCharterRule } from '#web/pages/community/charter/sentences.ts';
import { lotById, materialCustodyView, loanOfLot, loansView } from '#custody';
import {
  currentAttachmentIds,
  expectedPrivacyOf,
  findVisibleProposal,
  protocolStatusView,
  textsView,
} from '#governance';
import { quantityOf } from '#kernel';
import { parseSubjectCode } from '#history/record';
import {
  describeTextFields,
  readFieldSources,
  type FieldInWords,
} from '#web/pages/governance/proposals/text-fields.ts';
import { describeProposalState } from '#web/pages/governance/proposals/state.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { describeLoan } from '#web/pages/custody/loans/describe-loan.ts';
import { formatLotName } from '#web/pages/custody/lots/naming.ts';
import type { Visit } from '#web/visit.ts';
import type { Subject } from './subjects.ts';

/** Each kind of subject always has the same facts, in the same order. */
export type Facts = readonly FieldInWords[];

/** Returns undefined if the subject did not exist yet, or the reader may not see it at that position. */
type FactsOf = (visit: Visit, about: string) => Promise<Facts | undefined>;

const formatOptionalTime = ({ say }: Visit, at: string | null): string | undefined =>
  at === null ? undefined : `${say.full(at)}, ${say.time(at)}`;

const loadProposalFacts: FactsOf = async (visit, id) => {
  const sources = await readFieldSources(visit);
  const { tables, texts } = sources;
  const row = findVisibleProposal(tables, visit.viewer, id);
  if (!row) return undefined;
  const certificate = row.certificate;
  // Calling the vote records the default privacy, which changes nothing for the voters.
  const privacy = expectedPrivacyOf(row, visit.community?.rules ?? FOUNDING_RULES);
  const text = { ...row, proposal: id, privacy, attachments: currentAttachmentIds(texts, id) };
  const { result, facts } = visit.words.record.compare;
  return [
    { label: facts.state, text: describeProposalState(visit, row, tables) },
    ...describeTextFields(text, sources),
    { label: facts.roll, text: row.rollSize?.toString() },
    { label: facts.closes, text: formatOptionalTime(visit, row.closesAt) },
    { label: facts.result, text: certificate && 'yes' in certificate ? result(certificate) : undefined },
    { label: facts.disputes, text: row.disputes ? String(row.disputes) : undefined },
  ];
};

const loadProtocolFacts: FactsOf = async (visit, about) => {
  const code = parseSubjectCode(about, 'protocol') ?? '';
  const texts = await visit.read(textsView);
  const [text] = texts.protocolText.list({ where: { protocol: code }, order: 'newest', limit: 1 }).rows;
  if (!text) return undefined;
  const row = (await visit.read(protocolStatusView)).protocol.get(code);
  const suspended = new Set((row?.suspended ?? []).map(({ clause }) => clause));
  const { clauses } = text;
  const describeClauses = (some: readonly Clause[]): string =>
    some.map((clause) => clauseInWords(visit, clause)).join(' ');
  const { inForce, notInForce, facts } = visit.words.record.compare;
  return [
    { label: facts.title, text: text.title },
    { label: facts.state, text: row ? inForce : notInForce },
    { label: facts.text, text: text.prose, isLong: true },
    { label: facts.says, text: describeClauses(clauses), isLong: true },
    { label: facts.suspended, text: describeClauses(clauses.filter(({ id }) => suspended.has(id))) },
    { label: facts.ends, text: formatOptionalTime(visit, row?.until ?? null) },
  ];
};

const loadLotFacts: FactsOf = async (visit, id) => {
  const custody = await visit.read(materialCustodyView);
  const row = lotById(custody, visit.viewer, id);
  const loan = loanOfLot(await visit.read(loansView), visit.viewer, id);
  const { facts } = visit.words.record.compare;
  return (
    row && [
      { label: facts.material, text: visit.materialName(row.material) },
      { label: facts.amount, text: formatExactQuantity(visit, quantityOf(row)) },
      { label: facts.owner, text: visit.capitalisedName(row.owner) },
      { label: facts.custodian, text: visit.capitalisedName(row.custodian) },
      { label: visit.words.custody.loans.steps.lent, text: loan && describeLoan(visit, loan) },
      { label: facts.location, text: row.location },
      { label: facts.source, text: row.provenance || undefined },
      { label: facts.offeredTo, text: row.offeredTo === null ? undefined : visit.capitalisedName(row.offeredTo) },
      { label: facts.mergedInto, text: row.mergedInto === null ? undefined : formatLotName(visit, row.mergedInto) },
    ]
  );
};

const loadCharterFacts: FactsOf = async (visit) => {
  const community = readCommunity(await visit.read(communityView));
  if (!community) return undefined;
  const { charter } = visit.words;
  const settings = Object.values(RULE_GROUPS)
    .flat()
    .map((rule) => ({ label: charter.rules[rule], text: describeCharterRule(visit, community.rules, rule) }));
  return [{ label: charter.text.title, text: community.charterText, isLong: true }, ...settings];
};

export const FACTS: Readonly<Record<NonNullable<Subject['kind']>, FactsOf>> = {
  proposal: loadProposalFacts,
  protocol: loadProtocolFacts,
  lot: loadLotFacts,
  charter: loadCharterFacts,
};
