// Leads from a ballot that was just cast to the next vote that waits for the voter.
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { votesAwaitingBallot, type AwaitedBallot } from '#governance/protocol-status/awaiting.queries.ts';
import type { GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';

/** The votes that wait for the reader's ballot, soonest deadline first. */
export function listWaitingVotes(visit: Visit, tables: GovernanceTables) {
  const { now, isPast } = visit;
  const { person } = visit.viewer;
  if (person === undefined || isPast) return [];
  return votesAwaitingBallot(tables, person, visit)
    .filter(({ closesAt }) => closesAt > now)
    .toSorted((a, b) => a.closesAt.localeCompare(b.closesAt));
}

export function NextVote({ visit, waiting }: { readonly visit: Visit; readonly waiting: readonly AwaitedBallot[] }) {
  const { receipt } = visit.words.decisions;
  const [next] = waiting;
  if (!next) return null;
  return (
    <section class="yours next-vote">
      <p>{receipt.waiting({ count: waiting.length })}</p>
      <div class="acts">
        <ButtonLink href={`/proposals/${next.proposal}`}>{receipt.nextVote({ title: next.title })}</ButtonLink>
      </div>
    </section>
  );
}
