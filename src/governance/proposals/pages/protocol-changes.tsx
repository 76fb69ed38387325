// Shows what a proposal would change in a protocol that is in force, in the words of its clauses.
import type { Instant } from '#kernel';
import { clauseInWords } from '#web/kit/clause.ts';
import { HighlightedText } from '#web/kit/marked.tsx';
import type { Visit } from '#web/visit.ts';
import type { GovernanceTables, ProposalRow } from '../../protocol-status/protocol-status.queries.ts';
import { proposalStageOf } from './state.ts';

export interface ProtocolChanges {
  readonly title: string;
  /** An added clause has no `was`, and a dropped one no `becomes`. */
  readonly changed: readonly { readonly was?: string | undefined; readonly becomes?: string | undefined }[];
  readonly kept: readonly string[];
}

/** Undefined unless the proposal is still to replace a protocol. */
export function compareWithProtocol(
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
): ProtocolChanges | undefined {
  const { measure } = row;
  if (measure.kind !== 'adopt-protocol' || !['undecided', 'waiting'].includes(proposalStageOf(tables, row)))
    return undefined;
  const inForce = tables.protocol.get(measure.protocol);
  if (!inForce || inForce.proposal === row.key) return undefined;
  const before = inForce.clauses.map((clause) => ({ clause, text: clauseInWords(visit, clause) }));
  const after = measure.clauses.map((clause) => ({ clause, text: clauseInWords(visit, clause) }));
  const gone = before.filter(({ text }) => !after.some((one) => one.text === text));
  const { kept = [], added = [] } = Object.groupBy(after, ({ text }) =>
    before.some((one) => one.text === text) ? 'kept' : 'added',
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
  return { title: inForce.title, changed, kept: [...kept.map(({ text }) => text), ...sameEnd] };
}

export function ProtocolChangeList({ visit, changes }: { readonly visit: Visit; readonly changes: ProtocolChanges }) {
  const { ruleNow, ruleThen, amending: words } = visit.words.decisions;
  const { title, changed, kept } = changes;
  return (
    <div class="protocol-changes">
      <p>{(changed.length > 0 ? words.changes : words.sameClauses)({ title })}</p>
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
