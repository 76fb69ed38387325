// Converts a ballot's form fields into the choice that is stored. This runs in the browser for ballots sealed there,
// and on the server for all others. The fields are padded with spaces, and a blank one is no choice.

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

export const isBlank = (value: string): boolean => value.trim() === '';

function encodeRanking(places: Readonly<Record<string, string>>): string {
  const groups = new Map<number, string[]>();
  for (const [option, place] of Object.entries(places))
    if (!isBlank(place)) groups.set(Number(place), [...(groups.get(Number(place)) ?? []), option]);
  return (
    [...groups]
      .sort(([a], [b]) => a - b)
      .map(([, options]) => options.join('='))
      .join('>') || ABSTAIN
  );
}

/** Encodes the ballot form's fields as a choice. Returns '' if nothing was chosen. */
export function encodeChoice({ choice = '', method, approved = [], rank = {} }: BallotFields): string {
  if (!isBlank(choice)) return choice.trim();
  if (method === 'approval') return approved.filter((option) => !isBlank(option)).join(',') || 'none';
  return method === 'ranked' ? encodeRanking(rank) : '';
}
