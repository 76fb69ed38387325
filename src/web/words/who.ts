// Who a sentence is about, so that each language can choose its pronoun and verb form.

/** Whom something is about: all of us, the reader, or somebody by name. */
export interface Who {
  readonly is: 'us' | 'you' | 'other';
  readonly name: string;
}
