// Converts a ballot's form fields into the choice that is stored. This runs in the browser for ballots sealed there,
// and on the server for all others.

export interface BallotFields {
  /** The answer in a yes/no vote. */
  readonly choice?: string | undefined;
  readonly method?: string | undefined;
  /** The options that the voter ticked. */
  readonly approved?: readonly string[] | undefined;
  /** The rank given to each option, where 1 is best. Unranked options come last. */
  readonly rank?: Readonly<Record<string, string>> | undefined;
}

const ABSTAIN = 'abstain';

function encodeRanking(places: Readonly<Record<string, string>>): string {
  const groups = new Map<number, string[]>();
  for (const [option, place] of Object.entries(places))
    if (place !== '') groups.set(Number(place), [...(groups.get(Number(place)) ?? []), option]);
  return (
    [...groups]
      .sort(([a], [b]) => a - b)
      .map(([, options]) => options.join('='))
      .join('>') || ABSTAIN
  );
}

/** Encodes the ballot form's fields as a choice. Returns '' if nothing was chosen. */
export function encodeChoice({ choice, method, approved = [], rank = {} }: BallotFields): string {
  if (choice !== undefined && choice !== '') return choice;
  if (method === 'approval') return approved.join(',') || 'none';
  return method === 'ranked' ? encodeRanking(rank) : '';
}
