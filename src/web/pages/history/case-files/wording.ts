// A case file's title and the sentences that need the views. The visit decides what people are called.
import type { CharterEvent } from '#community';
import {
  listHandoversFound,
  type CaseOpening,
  type DatedRule,
  type Selection,
  type Subject,
  type Wording,
} from '#history/case-files';
import {
  broughtView,
  loanOfLot,
  loansView,
  lotById,
  materialCustodyView,
  findLotUnchecked,
  saleLineOf,
  salesView,
  sumShortfalls,
  type LoanRow,
} from '#custody';
import { clauseInWords } from '#web/kit/clause.ts';
import { describeBarrierScope } from '#web/pages/governance/mandates/barriers.page.tsx';
import type { CustodyChains } from '#custody/custody-chain/custody-chain.service.ts';
import { describeFinding } from '#web/pages/custody/custody-chain/wording.ts';
import { describeLoanHandover, returnDayOf } from '#web/pages/custody/loans/describe-loan.ts';
import { defenceLogView, findRecordedRefusal } from '#defence/defence-log';
import { loadBlockingRules } from '#web/pages/defence/defence-log/refusal.ts';
import { mandatesView, protocolStatusView, sharedTermOf } from '#governance';
import { describeNeeded, describeTermsOfVotes } from '#web/pages/governance/sessions/minutes/terms.ts';
import { compare, instantOf, quantityOf, type Quantity, type Recorded } from '#kernel';
import { RecordNames } from '../record/record-names.ts';
import { describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { capitalise } from './names.ts';
import { describeSoldLine, describeTermsOfSale } from '#web/pages/custody/trade/wording.ts';

const listOpenings = ({ entries }: Selection): CaseOpening[] =>
  entries.filter((entry): entry is CaseOpening => entry.type === 'CaseOpened');

const describeGoods = (visit: Visit, things: RecordNames, row: Quantity & { readonly material: string }): string =>
  describeExactAmount(visit, quantityOf(row), things.material(row.material));

async function describeHandover(visit: Visit, things: RecordNames, transfer: string): Promise<string | undefined> {
  const row = things.transferRow(transfer);
  const step = (await visit.read(loansView)).handover.get(transfer)?.step;
  const title = visit.words.caseFiles.titles[step === 'returned' ? 'returned' : step ? 'loan' : 'handover'];
  return (
    row &&
    title({ goods: describeGoods(visit, things, row), giver: visit.name(row.from), receiver: visit.name(row.to) })
  );
}

async function findLoan(visit: Visit, lot: string): Promise<LoanRow | undefined> {
  const loan = loanOfLot(await visit.read(loansView), visit.viewer, lot);
  return loan?.accepted ? loan : undefined;
}

/** A lot changes, so it is described as it was when the case was opened. */
async function describeDisputedLot(
  visit: Visit,
  things: RecordNames,
  { position, data }: CaseOpening,
): Promise<string> {
  const { titles } = visit.words.caseFiles;
  const then = visit.atPosition(position);
  const load = data.isLoad && (await then.read(broughtView)).load.get(data.subject);
  if (load)
    return titles.load({
      goods: describeGoods(visit, things, load),
      bringer: visit.name(data.party),
      number: things.lot(data.subject).text,
    });
  const row = lotById(await then.read(materialCustodyView), visit.viewer, data.subject);
  const goods = row && row.amount !== '0' ? describeGoods(visit, things, row) : things.material(data.material);
  const loan = await findLoan(then, data.subject);
  return loan
    ? titles.loan({ goods, giver: visit.name(loan.lender), receiver: visit.name(loan.borrower) })
    : titles.disputedLot({ goods, number: things.lot(data.subject).text, holder: row && visit.name(row.custodian) });
}

const describeRefusal = (
  visit: Visit,
  things: RecordNames,
  of: { readonly material: string; readonly party: string },
) => visit.words.caseFiles.titles.refusal({ material: things.material(of.material), party: visit.name(of.party) });

async function describeMatter(visit: Visit, things: RecordNames, { findings }: Selection, opening: CaseOpening) {
  const { about, subject, material } = opening.data;
  if (about === 'refusal') return describeRefusal(visit, things, findings.refusal ?? opening.data);
  if (about === 'lot') return capitalise(await describeDisputedLot(visit, things, opening));
  return (await describeHandover(visit, things, subject)) ?? things.material(material);
}

export async function buildCaseFileTitle(visit: Visit, { kind, id }: Subject, selection: Selection): Promise<string> {
  const { titles } = visit.words.caseFiles;
  const things = await RecordNames.of(visit);
  const { refusal, meeting } = selection.findings;
  const [opening] = listOpenings(selection);
  if (kind === 'vote')
    return titles.vote({ proposal: things.proposalLink(id, selection.findings.votes?.at(-1)?.position)?.text ?? '' });
  if (meeting) return titles.meeting({ title: meeting.text.title, day: visit.say.dayAndYear(meeting.text.beginsAt) });
  if (kind === 'case' && opening)
    return titles.case({ matter: await describeMatter(visit, things, selection, opening) });
  if (refusal) return describeRefusal(visit, things, refusal);
  const handover = kind === 'handover' ? await describeHandover(visit, things, id) : undefined;
  const material = findLotUnchecked(things.custody, id)?.material;
  return handover ?? titles.lot({ number: things.lot(id).text, material: material && things.material(material) });
}

async function describeLoans(visit: Visit, things: RecordNames, selection: Selection, lot: string | undefined) {
  const { handover: steps } = await visit.read(loansView);
  const ofHandovers = listHandoversFound(selection.findings).flatMap(({ transfer }) => {
    const step = steps.get(transfer);
    const row = things.transferRow(transfer);
    return step && row ? [[transfer, describeLoanHandover(visit, step, row)] as const] : [];
  });
  const loan = lot === undefined ? undefined : await findLoan(visit, lot);
  const terms =
    loan &&
    visit.words.custody.loans.terms({
      lender: visit.name(loan.lender),
      borrower: visit.name(loan.borrower),
      day: returnDayOf(visit, loan),
    });
  return { ...Object.fromEntries(ofHandovers), ...(lot && terms && { [lot]: terms }) };
}

async function describeSales(visit: Visit, things: RecordNames, { findings }: Selection) {
  const sales = await visit.read(salesView);
  const lines = listHandoversFound(findings).flatMap(({ transfer }) => saleLineOf(sales, visit.viewer, transfer) ?? []);
  const sold = lines.filter(({ state }) => state === 'accepted');
  return Object.fromEntries(
    sold.map((line) => [line.key, describeSoldLine(visit, line, things.material(line.material))]),
  );
}

/** A handover's entries show neither a return nor the correction of its load, so they would give the wrong value. */
async function describeChangedSales(visit: Visit, things: RecordNames, { findings }: Selection) {
  const sales = await visit.read(salesView);
  const terms = listHandoversFound(findings).flatMap(({ transfer, offered }) => {
    const line = saleLineOf(sales, visit.viewer, transfer);
    if (line?.state !== 'accepted') return [];
    const isAsOffered = line.returned === '0' && compare({ amount: line.sent, unit: line.unit }, offered) === 0;
    if (isAsOffered) return [];
    const short = sumShortfalls([line]).map((sum) =>
      visit.words.caseFiles.outcome.short({ amount: formatExactQuantity(visit, sum) }),
    );
    return [[transfer, [...short, describeTermsOfSale(visit, things.custody, line) ?? ''].join(' ').trim()] as const];
  });
  return terms.length > 0 ? { terms: Object.fromEntries(terms) } : {};
}

/** What a rule forbade, from its enactment among the file's entries. */
async function quoteRule(visit: Visit, { entries }: Selection, rule: DatedRule): Promise<string | undefined> {
  if (rule.kind === 'expulsion') return undefined;
  if (rule.kind === 'barrier') {
    const barrier = (await visit.read(mandatesView)).barrier.get(rule.barrier);
    return barrier && describeBarrierScope({ visit, custody: await visit.read(materialCustodyView) }, barrier);
  }
  const clause = (entries as readonly Recorded<CharterEvent>[])
    .flatMap(({ type, data, time }) =>
      type === 'ProtocolEnacted' && data.protocol === rule.protocol && instantOf(time) === rule.since
        ? data.clauses
        : [],
    )
    .find(({ id }) => id === rule.clause);
  return clause && clauseInWords(visit, clause);
}

/** What the rules said of each handover, for a member's file. A verifier works out a breach from the entries itself. */
async function describeRules(visit: Visit, things: RecordNames, chains: CustodyChains, selection: Selection) {
  const sentences: Record<string, string> = {};
  for (const { transfer, broke, predates } of listHandoversFound(selection.findings)) {
    const rules = broke ?? predates;
    const lot = things.transferRow(transfer)?.lot;
    const spans = lot && !rules ? await chains.read(lot, visit.position, visit.viewer) : [];
    const judged = spans.find(({ handover }) => handover?.transfer === transfer)?.handover;
    const quotes = await Promise.all((rules ?? []).map((rule) => quoteRule(visit, selection, rule)));
    const said = judged ? describeFinding(visit.withFullDates(), judged) : quotes.join(' ').trim();
    if (said) sentences[transfer] = said;
  }
  return sentences;
}

async function describeGrounds(visit: Visit, attempt: string): Promise<string[]> {
  const { defence, people, caseFiles } = visit.words;
  const refusal = findRecordedRefusal(await visit.read(defenceLogView), visit.viewer, attempt);
  const rules = refusal ? await loadBlockingRules(visit, refusal) : [];
  return rules.map(({ kind, title, says, votes, isAnnulled }) => {
    const annulment = isAnnulled ? [`${votes.at(-1)?.text}.`, caseFiles.outcome.annulled] : [];
    return [`${defence.rule[kind]} ${people.said({ text: title })}.`, ...says, ...annulment].join(' ');
  });
}

/** A candidate is called what the file calls that person, because generated titles name nobody. */
async function nameOptions(visit: Visit, { findings: { votes = [] } }: Selection, proposal: string) {
  const names: Record<string, Record<string, string>> = {};
  for (const { position, certificate } of votes) {
    const measure = (await visit.atPosition(position).read(protocolStatusView)).proposal.get(proposal)?.measure;
    if (!('election' in certificate) || measure?.kind !== 'choose-one') continue;
    const isForOneRole = sharedTermOf(measure) !== undefined;
    const nameOption = ({ title, measure: option }: (typeof measure.options)[number]): string => {
      const quoted = visit.words.people.said({ text: title });
      if (!('person' in option)) return quoted;
      return isForOneRole ? visit.name(option.person) : `${quoted} (${visit.name(option.person)})`;
    };
    names[position] = Object.fromEntries(measure.options.map((one) => [one.option, nameOption(one)]));
  }
  return names;
}

export async function collectSentences(
  visit: Visit,
  { id }: Subject,
  selection: Selection,
  chains: CustodyChains,
): Promise<Omit<Wording, 'labels'>> {
  const things = await RecordNames.of(visit);
  const { lot, refusal, meeting, votes } = selection.findings;
  const majorities = (votes ?? []).map(({ position, certificate }) => [position, describeNeeded(visit, certificate)]);
  const matters: Record<string, string> = {};
  for (const opening of listOpenings(selection))
    matters[opening.data.case] = await describeMatter(visit, things, selection, opening);
  return {
    matters,
    loans: await describeLoans(visit, things, selection, lot?.lot),
    ...(await describeChangedSales(visit, things, selection)),
    sales: await describeSales(visit, things, selection),
    rules: await describeRules(visit, things, chains, selection),
    grounds: refusal ? await describeGrounds(visit, refusal.attempt) : [],
    ...(votes && { options: await nameOptions(visit, selection, id), majorities: Object.fromEntries(majorities) }),
    ...(meeting && { votes: await describeTermsOfVotes(visit, meeting) }),
  };
}
