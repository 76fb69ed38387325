// Shows what a proposal would change in a protocol that is in force, in the words of its clauses.
import { coversMaterial, type Clause } from '#community';
import { canonicalJson, type Instant } from '#kernel';
import { clauseInWords, materialInWords } from '#web/kit/clause.ts';
import { HighlightedText } from '#web/kit/marked.tsx';
import type { Visit } from '#web/visit.ts';
import { earliestEnactment, findEarliestStart } from '#governance/proposal-state/earliest-start.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { proposalStageOf, isStillAhead } from './state.ts';
import { expectedEnactmentTime } from '#governance/proposals/freezing.ts';
import { materialsKeptBy } from '#governance/protocol-status/courses.rows.ts';

export interface ProtocolChanges {
  readonly title: string;
  /** An added clause has no `was`, and a dropped one no `becomes`. */
  readonly changed: readonly { readonly was?: string | undefined; readonly becomes?: string | undefined }[];
  readonly kept: readonly string[];
  /** What is easy to miss. */
  readonly warnings: readonly string[];
}

/** What a clause does, whatever its id, the order of its lists, and whether it spells out what is off. */
const meaningOf = ({ id: _id, ...terms }: Clause): string =>
  canonicalJson(
    Object.fromEntries(
      Object.entries(terms)
        .map(
          ([name, value]) => [name, Array.isArray(value) ? value.map(canonicalJson).toSorted().join() : value] as const,
        )
        .filter(([, value]) => Boolean(value)),
    ),
  );

function describeReleased(visit: Visit, before: readonly Clause[], after: readonly Clause[]): string[] {
  const was = materialsKeptBy(before);
  const kept = { materials: materialsKeptBy(after) };
  const released = was === 'all' ? [] : was.filter((code) => !coversMaterial(kept, code));
  const materials = visit.say.list(released.map((code) => materialInWords(visit, code)));
  return released.length > 0 ? [visit.words.decisions.amending.releases({ materials })] : [];
}

function describeGap({ community, now, say, words }: Visit, row: ProposalRow, end: Instant | null): string[] {
  if (end === null || !community) return [];
  const ifCalled = row.closesAt && row.state !== 'deliberation' && earliestEnactment(row.closesAt, row.aftermath ?? {});
  const start = findEarliestStart(row) ?? (ifCalled || expectedEnactmentTime(row, community.rules, now));
  return start > end ? [words.decisions.amending.gap({ day: say.end.day(end) })] : [];
}

/** Undefined unless the proposal is still to replace a protocol. */
export function compareWithProtocol(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
): ProtocolChanges | undefined {
  const { measure } = row;
  if (measure.kind !== 'adopt-protocol' || !isStillAhead(proposalStageOf(tables, row))) return undefined;
  const inForce = tables.protocol.get(measure.protocol);
  if (!inForce || inForce.proposal === row.key) return undefined;
  const read = (clause: Clause) => ({ clause, meaning: meaningOf(clause), text: clauseInWords(visit, clause) });
  const before = inForce.clauses.map(read);
  const after = measure.clauses.map(read);
  const gone = before.filter(({ meaning }) => !after.some((one) => one.meaning === meaning));
  const { kept = [], added = [] } = Object.groupBy(after, ({ meaning }) =>
    before.some((one) => one.meaning === meaning) ? 'kept' : 'added',
  );
  const pairs = added.map(({ clause }) => ({
    clause,
    old: gone.find((one) => one.clause.id === clause.id && one.clause.kind === clause.kind),
  }));
  const describeEnd = (until: Instant | null | undefined): string =>
    until ? visit.words.clauses.measure.ends({ day: visit.say.end.day(until) }) : visit.words.decisions.amending.noEnd;
  const term = { was: describeEnd(inForce.until), becomes: describeEnd(measure.until) };
  const changed = [
    ...pairs.map(({ clause, old }) => ({ was: old?.text, becomes: clauseInWords(visit, clause, old?.clause) })),
    ...gone.filter((one) => !pairs.some(({ old }) => old === one)).map(({ text }) => ({ was: text })),
    ...(term.was === term.becomes ? [] : [term]),
  ];
  const sameEnd = term.was === term.becomes && inForce.until !== null ? [term.was] : [];
  return {
    title: inForce.title,
    changed,
    kept: [...kept.map(({ text }) => text), ...sameEnd],
    warnings: [...describeReleased(visit, inForce.clauses, measure.clauses), ...describeGap(visit, row, inForce.until)],
  };
}

export function ProtocolChangeList({ visit, changes }: { readonly visit: Visit; readonly changes: ProtocolChanges }) {
  const { ruleNow, ruleThen, amending: words } = visit.words.decisions;
  const { title, changed, kept, warnings } = changes;
  return (
    <div class="protocol-changes">
      <p>
        {(changed.length > 0 ? words.changes : words.sameClauses)({ title })}{' '}
        {warnings.length > 0 && <b>{warnings.join(' ')}</b>}
      </p>
      <ul class="news">
        {changed.map(({ was, becomes }) => (
          <li>
            {was && <p class="soft">{`${ruleNow} ${was}`}</p>}
            <p>
              {was ? ruleThen : words.added}{' '}
              <b>
                <HighlightedText text={becomes ?? words.dropped} />
              </b>
            </p>
          </li>
        ))}
        {kept.length > 0 && <li class="soft">{`${words.kept} ${kept.join(' ')}`}</li>}
      </ul>
    </div>
  );
}
