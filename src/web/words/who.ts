// Who a sentence is about, so that each language can choose its pronoun and verb form.

/** The party that a sentence is about: the whole community, the reader, or somebody else by name. */
export interface Who {
  readonly is: 'us' | 'you' | 'other';
  readonly name: string;
}
