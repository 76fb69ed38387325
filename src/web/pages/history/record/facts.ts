// Describes a proposal, a protocol, a lot or the charter at one point in time, as texts that can be compared.
import { communityView, readCommunity, type Clause } from '#community';
import { RULE_GROUPS } from '#web/pages/community/charter/charter.page.tsx';
import { describeCharterRule } from '#web/pages/community/charter/sentences.ts';
import { lotById, materialCustodyView, loanOfLot, loansView } from '#custody';
import { findVisibleProposal, listAttachments, protocolStatusView, textsView } from '#governance';
import { quantityOf } from '#kernel';
import { parseSubjectCode } from '#history/record';
import { describeAttachment } from '#web/pages/governance/deliberation/attachments.tsx';
import { writtenProseOf, describeMeasureEffects } from '#web/pages/governance/proposals/effect.ts';
import { describeProposalState } from '#web/pages/governance/proposals/state.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { describeLoan } from '#web/pages/custody/loans/describe-loan.ts';
import { formatLotName } from '#web/pages/custody/lots/naming.ts';
import type { Visit } from '#web/visit.ts';
import type { Subject } from './subjects.ts';

/** A long text is compared word by word. */
type Fact = readonly [label: string, text: string | undefined, isLong?: 'long'];

/** Each kind of subject always has the same facts, in the same order. */
export type Facts = readonly Fact[];

/** Returns undefined if the subject did not exist yet, or the reader may not see it at that position. */
type FactsOf = (visit: Visit, about: string) => Promise<Facts | undefined>;

const formatOptionalTime = ({ say }: Visit, at: string | null): string | undefined =>
  at === null ? undefined : `${say.full(at)}, ${say.time(at)}`;

const loadProposalFacts: FactsOf = async (visit, id) => {
  const tables = await visit.read(protocolStatusView);
  const row = findVisibleProposal(tables, visit.viewer, id);
  if (!row) return undefined;
  const certificate = row.certificate;
  const files = listAttachments(await visit.read(textsView), visit, id);
  const { result, facts } = visit.words.record.compare;
  return [
    [facts.title, row.title],
    [facts.state, describeProposalState(visit, row, tables)],
    [facts.text, writtenProseOf(visit, row), 'long'],
    [facts.says, describeMeasureEffects(visit, row.measure, tables).join(' '), 'long'],
    [facts.files, files.map((file) => describeAttachment(visit, file)).join(', ')],
    [facts.roll, row.rollSize?.toString()],
    [facts.closes, formatOptionalTime(visit, row.closesAt)],
    [facts.result, certificate && 'yes' in certificate ? result(certificate) : undefined],
    [facts.disputes, row.disputes ? String(row.disputes) : undefined],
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
    [facts.title, text.title],
    [facts.state, row ? inForce : notInForce],
    [facts.text, text.prose, 'long'],
    [facts.says, describeClauses(clauses), 'long'],
    [facts.suspended, describeClauses(clauses.filter(({ id }) => suspended.has(id)))],
    [facts.ends, formatOptionalTime(visit, row?.until ?? null)],
  ];
};

const loadLotFacts: FactsOf = async (visit, id) => {
  const custody = await visit.read(materialCustodyView);
  const row = lotById(custody, visit.viewer, id);
  const loan = loanOfLot(await visit.read(loansView), visit.viewer, id);
  const { facts } = visit.words.record.compare;
  return (
    row && [
      [facts.material, visit.materialName(row.material)],
      [facts.amount, formatExactQuantity(visit, quantityOf(row))],
      [facts.owner, visit.capitalisedName(row.owner)],
      [facts.custodian, visit.capitalisedName(row.custodian)],
      [visit.words.custody.loans.steps.lent, loan && describeLoan(visit, loan)],
      [facts.location, row.location],
      [facts.source, row.provenance || undefined],
      [facts.offeredTo, row.offeredTo === null ? undefined : visit.capitalisedName(row.offeredTo)],
      [facts.mergedInto, row.mergedInto === null ? undefined : formatLotName(visit, row.mergedInto)],
    ]
  );
};

const loadCharterFacts: FactsOf = async (visit) => {
  const community = readCommunity(await visit.read(communityView));
  if (!community) return undefined;
  const { charter } = visit.words;
  const settings = Object.values(RULE_GROUPS)
    .flat()
    .map((rule): Fact => [charter.rules[rule], describeCharterRule(visit, community.rules, rule)]);
  return [[charter.text.title, community.charterText, 'long'], ...settings];
};

export const FACTS: Readonly<Record<NonNullable<Subject['kind']>, FactsOf>> = {
  proposal: loadProposalFacts,
  protocol: loadProtocolFacts,
  lot: loadLotFacts,
  charter: loadCharterFacts,
};
