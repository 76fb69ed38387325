// Events of whatever stream that are about one person, as processes tell them apart.
export interface AboutPerson {
  readonly data: { readonly person: string };
}

/** PersonId. */
export const personIdOf = ({ data }: AboutPerson): string => data.person;
