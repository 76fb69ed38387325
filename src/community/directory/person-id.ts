// Reads the person's id from any event about one person. Processes use it as a key.
export interface AboutPerson {
  readonly data: { readonly person: string };
}

export const personIdOf = ({ data }: AboutPerson): string => data.person;
