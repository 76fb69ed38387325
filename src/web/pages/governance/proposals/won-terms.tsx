// Shows the terms that are won but have not begun, each with the way to decline it or to recall its winner.
import { hasLeft, type Office } from '#community';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { findEarliestStart } from '#governance/proposal-state/earliest-start.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { listWonTerms, type WonTerm } from '#governance/protocol-status/won-terms.queries.ts';
import { mayPropose, newProposalPath } from './proposing/links.ts';

export function describeWonTerm({ words, say }: Visit, role: Office, row: ProposalRow): string {
  const start = findEarliestStart(row);
  return words.decisions.elections.won.term({
    role: words.decisions.proposing.roles[role][0],
    day: start ? say.day(start) : undefined,
  });
}

export function renderWonTermLink(visit: Visit, { person, role }: WonTerm) {
  const { words, viewer, isPast } = visit;
  if (isPast) return null;
  if (person === viewer.person) return <a href={`/roles/${role}/declining`}>{words.membership.decline.title}</a>;
  const href = newProposalPath({ kind: 'recall-role', person, role });
  return mayPropose(visit) ? (
    <a href={href}>{words.decisions.elections.won.recall({ name: visit.name(person) })}</a>
  ) : null;
}

export async function renderWonTermsOf(visit: Visit, person: string | undefined) {
  const tables = await visit.read(protocolStatusView);
  const terms = listWonTerms(tables).filter((one) => one.person === person && !hasLeft(visit.people, person));
  return terms.length === 0 ? null : (
    <Section title={visit.words.decisions.elections.won.title}>
      {terms.map((term) => (
        <p class="foot">
          <a href={visit.to(`/proposals/${term.proposal}`)}>
            {describeWonTerm(visit, term.role, tables.proposal.require(term.proposal))}
          </a>
          {renderWonTermLink(visit, term)}
        </p>
      ))}
    </Section>
  );
}
