// Explains a refusal by protocol, barrier or expulsion: which rules applied, what each says, and the vote behind it.
import { affiliatesOf, type Clause, type Denial } from '#community';
import { findVisibleProposal, type GovernanceTables, mandatesView, protocolStatusView } from '#governance';
import type { Rejection } from '#kernel';
import type { ReaderOf } from '#runtime';
import {
  listProtocolLines,
  listVoteLines,
  readRuleVote,
  type VoteLine,
  type VoteSources,
} from '#web/pages/governance/proposals/rule-votes.ts';
import { clauseInWords } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { materialCustodyView } from '#custody';
import { describeRationLeft } from '../limits/rations.ts';
import type { RationLeft } from '#custody/enforcement/check-transfer.ts';
import type { Remedy } from '#custody/enforcement/remedies.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import { describeQuotaUse, loadQuotas, type Quota } from '../limits/quotas.ts';
import { loadRefusedAttempt } from './recorded-refusals.ts';
import { listBarredBuyers } from './warnings.ts';

export interface DecidingRule {
  readonly title: string;
  /** Such as `Protocol: Copper stays`. */
  readonly heading: string;
  /** Where to read more if the reader may not see the vote. */
  readonly href: string;
  readonly says: readonly string[];
  /** The vote that adopted it, and that of its present version. */
  readonly votes: readonly VoteLine[];
}

export interface RefusalExplained {
  readonly title: string;
  readonly rules: readonly DecidingRule[];
  /** A sentence for each barrier, followed by the reason that it was raised. */
  readonly barriers: readonly string[];
  /** Suggestions for what the reader can do next. */
  readonly ways: readonly string[];
  /** If so, a suggestion may remove only one of them. */
  readonly hasSeveralCauses?: boolean;
  /** Unlike a protocol's refusal, this one is not recorded. */
  readonly isExpulsion?: true;
  readonly isOnRecord?: boolean;
  /** Identifies the recorded attempt, so that it can be quoted. */
  readonly quotable?: { readonly subject: string; readonly position: number } | undefined;
  readonly lacksReport?: boolean;
  /** Whether all its clauses only ask for a second person. */
  readonly lacksOnlySecond?: boolean;
  /** Who was to get the material, if the refusal or its record says. */
  readonly party?: string;
  /** A sentence that says what was refused. */
  readonly what?: string;
}

interface Details {
  readonly attempt?: string;
  readonly clauses?: readonly Denial[];
  readonly barriers?: readonly { readonly barrier: string; readonly words: string }[];
  readonly remedies?: readonly Remedy[];
  readonly rations?: readonly RationLeft[];
}

const isDeniedByRule = ({ name }: Rejection): boolean => name === 'DeniedByProtocol' || name === 'DeniedByBarrier';

function explainExpulsion(sources: VoteSources, party: string): RefusalExplained | undefined {
  const { visit, tables: governance } = sources;
  const { refused } = visit.words.materials;
  const { name = '', expelledBy } = visit.people.party.get(party) ?? {};
  const row = expelledBy ? governance.proposal.get(expelledBy) : undefined;
  if (!row) return undefined;
  const vote = findVisibleProposal(governance, visit.viewer, row.key);
  const title = vote?.title ?? name;
  const rule = {
    title,
    heading: refused.expelled.vote({ title }),
    href: `/parties/${party}`,
    says: [refused.expelled.says({ name })],
    votes: listVoteLines(visit, [readRuleVote(sources, 'adopted', row.key, row.standsSince)]),
  };
  return {
    title: refused.expelled.title({ name }),
    rules: [rule],
    barriers: [],
    ways: [refused.expelled.way],
    isExpulsion: true,
    party,
  };
}

/** A ban that names its buyers keeps nothing here, since everybody else may still have the material. */
function titleOfDenial(visit: Visit, [first, ...others]: readonly Clause[]): string {
  const { refused } = visit.words.materials;
  if (!first) return refused.barrier;
  const isKeptHere = others.some((one) => one.kind === 'untouchable' && one.parties === 'all-external');
  const barred = isKeptHere ? [] : listBarredBuyers(first);
  if (barred.length === 0) return refused.title[first.kind];
  return refused.barredBuyer({ name: barred.length === 1 ? visit.name(barred[0] ?? '') : undefined });
}

/** Returns undefined for other kinds of rejection, which need only their usual one-sentence message. */
export function explainRuleRefusal(
  visit: Visit,
  governance: GovernanceTables,
  mandates: ReaderOf<(typeof mandatesView)['tables']>,
  rejection = visit.refused?.rejection,
  quotas: readonly Quota[] = [],
): RefusalExplained | undefined {
  const sources = { visit, tables: governance, mandates };
  if (rejection?.name === 'CannotHold') return explainExpulsion(sources, String(rejection.details['party']));
  if (!rejection || !isDeniedByRule(rejection)) return undefined;
  const { say } = visit;
  const { refused, rules: said } = visit.words.materials;
  const { clauses = [], barriers = [], remedies = [], rations = [], attempt } = rejection.details as Details;
  const position = rejection.recordedAt;
  const denying: Clause[] = [];
  const rules = [...new Set(clauses.map(({ protocol }) => protocol))].flatMap((code): DecidingRule[] => {
    const text = governance.protocol.get(code);
    if (!text) return [];
    const deciding = text.clauses.filter(({ id }) =>
      clauses.some(({ protocol, clause }) => protocol === code && clause === id),
    );
    denying.push(...deciding);
    return [
      {
        title: text.title,
        heading: refused.rule({ title: text.title }),
        href: `/protocols/${code}`,
        says: deciding.flatMap((clause) => [
          clauseInWords(visit, clause),
          ...quotas
            .filter((one) => one.protocol === code && one.clause === clause.id)
            .map((one) => describeQuotaUse(visit, one)),
          ...rations
            .filter((one) => one.protocol === code && one.clause === clause.id)
            .map((one) => describeRationLeft(visit, one.member, one)),
        ]),
        votes: listProtocolLines(sources, code),
      },
    ];
  });
  const kinds = denying.map(({ kind }) => kind);
  return {
    title: titleOfDenial(visit, denying),
    rules,
    barriers: barriers.flatMap(({ barrier: id, words }) => {
      const raised = mandates.barrier.get(id);
      if (!raised) return [words];
      return [
        said.barrier({ title: raised.title, until: say.end.dayAndTime(raised.until) }),
        visit.words.people.said({ text: raised.reasons }),
      ];
    }),
    ways: [
      ...remedies.map((remedy) => refused.remedies[remedy]),
      ...(clauses.length > 0 ? [refused.proposeChange] : []),
      ...(barriers.length > 0 ? [refused.proposeLifting] : []),
    ],
    hasSeveralCauses: clauses.length + barriers.length > 1,
    lacksOnlySecond: kinds.length > 0 && kinds.every((kind) => kind === 'two-person'),
    lacksReport: kinds.includes('reporting'),
    isOnRecord: position !== undefined,
    quotable: attempt === undefined || position === undefined ? undefined : { subject: attempt, position },
  };
}

/**
 * Like `explainRuleRefusal`, and adds what the refusal's record says, and how much of a quota is used.
 * @param recipient for a refusal that is only foreseen, and so has no record
 */
export async function loadRuleRefusal(
  visit: Visit,
  rejection = visit.refused?.rejection,
  recipient?: string,
): Promise<RefusalExplained | undefined> {
  if (!rejection) return undefined;
  const { attempt, clauses = [] }: Details = isDeniedByRule(rejection) ? rejection.details : {};
  const row = attempt && rejection.recordedAt !== undefined ? await loadRefusedAttempt(visit, attempt) : undefined;
  const party = row?.party ?? recipient;
  const together = party === undefined ? [] : [party, ...affiliatesOf(visit.people, party)];
  const quotas = await loadQuotas(
    visit,
    clauses.map(({ protocol }) => protocol),
  );
  const refusal = explainRuleRefusal(
    visit,
    await visit.read(protocolStatusView),
    await visit.read(mandatesView),
    rejection,
    quotas.filter((quota) => together.includes(quota.party)),
  );
  if (!refusal || !row) return refusal;
  const goods = describeMaterialAmount(visit, await visit.read(materialCustodyView), row);
  return {
    ...refusal,
    party: row.party,
    what: visit.words.materials.refused.what({ goods, party: visit.name(row.party) }),
  };
}
