// Components shared by the two neighbour pages: the status of a neighbour's history, and links to its site.
import type { ComponentChildren } from 'preact';
import { after } from '#kernel';
import type { ConflictFound, NeighbourDetails } from '#chronicle/neighbours';
import type { Visit } from '#web/visit.ts';

export interface NeighbourProps {
  readonly visit: Visit;
  readonly neighbour: NeighbourDetails;
}

/** Pages show the host next to the name, because a neighbour can claim any name. */
export const hostOf = ({ address }: NeighbourDetails): string => new URL(address).host;

interface LinkProps {
  readonly neighbour: NeighbourDetails;
  readonly path: `/${string}`;
  readonly children: ComponentChildren;
}

export const NeighbourLink = ({ neighbour, path, children }: LinkProps) => (
  <a href={neighbour.address + path} rel="external nofollow noreferrer">
    {children}
  </a>
);

interface BreachProps extends NeighbourProps {
  readonly conflict: ConflictFound;
  readonly children: ComponentChildren;
}

export function HistoryChangedWarning({ visit: { words, say }, neighbour, conflict, children }: BreachProps) {
  const { title, text } = words.neighbours.breaches[conflict.breach];
  return (
    <div class="wrong breach">
      <h2>{title({ name: neighbour.name })}</h2>
      <p>{text({ day: say.day(conflict.foundAt), entries: say.number(conflict.before.size) })}</p>
      {children}
    </div>
  );
}

/**
 * How long a rewritten history is flagged at the top of the page and on stewards' Today page. The list of neighbours
 * always shows it.
 */
const CONFLICT_FLAGGED_FOR = { days: 14 };

export const findRecentHistoryConflict = (
  { now }: Visit,
  { conflicts: [latest] }: NeighbourDetails,
): ConflictFound | undefined => (latest && now < after(latest.foundAt, CONFLICT_FLAGGED_FOR) ? latest : undefined);

/** Says whether the neighbour's history is intact and its site is reachable. */
export function NeighbourStatus({ visit: { words, say }, neighbour }: NeighbourProps) {
  const { trouble, troubleSince, conflicts, checkpoint } = neighbour;
  const { troubles, standing } = words.neighbours;
  if (!trouble && !conflicts[0]) return <span>{checkpoint ? standing.intact : standing.unchecked}</span>;
  return (
    <>
      {conflicts[0] && <span class="troubled">{standing.changed({ day: say.day(conflicts[0].foundAt) })}</span>}
      {trouble && troubleSince && (
        <span class="troubled">{troubles[trouble]({ since: say.dayAndTime(troubleSince) })}</span>
      )}
    </>
  );
}
