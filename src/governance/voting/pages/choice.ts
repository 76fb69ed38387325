// From what is filled in on a ballot to what the ballot says. The browser does it where ballots are sealed there, the service everywhere else.

/** A ballot's fields, by name. */
export interface BallotFields {
  /** Of a vote of yes and no. */
  readonly choice?: string | undefined;
  readonly method?: string | undefined;
  /** Options that were ticked. */
  readonly approved?: readonly string[] | undefined;
  /** Places that were given to options, 1 for the best; what has none comes last. */
  readonly rank?: Readonly<Record<string, string>> | undefined;
}

const ABSTAIN = 'abstain';

function ranking(places: Readonly<Record<string, string>>): string {
  const groups = new Map<number, string[]>();
  for (const [option, place] of Object.entries(places))
    if (place !== '') groups.set(Number(place), [...(groups.get(Number(place)) ?? []), option]);
  return (
    [...groups]
      .toSorted(([a], [b]) => a - b)
      .map(([, options]) => options.join('='))
      .join('>') || ABSTAIN
  );
}

/** '' where nothing was chosen. */
export function choiceIn({ choice, method, approved = [], rank = {} }: BallotFields): string {
  if (choice !== undefined && choice !== '') return choice;
  if (method === 'approval') return approved.join(',') || 'none';
  return method === 'ranked' ? ranking(rank) : '';
}
