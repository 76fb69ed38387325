// Declares which typed texts people without an account can read, so that forms can say so.
import 'reflect-metadata';

/** When a text is public. */
export type PublicWhen =
  | 'always'
  /** Unless the charter keeps decisions to members. */
  | 'decision'
  /** Like a decision, and in any case once it is in force. */
  | 'enacted'
  /** If the charter lets pictures be published. */
  | 'picture'
  /** If the charter lets outside parties be named. */
  | 'party'
  /** If the charter publishes where material went. */
  | 'outflow'
  /** For anybody who is given a link. */
  | 'link';

const PUBLIC_TEXT = 'biolithic:public-text';

/** Marks a property whose text is public. On a list or an object, it covers every text inside. It grants no access. */
export const PublicText = (when: PublicWhen = 'always'): PropertyDecorator => Reflect.metadata(PUBLIC_TEXT, when);

export const publicWhenOf = (owner: Function, property: string): PublicWhen | undefined =>
  Reflect.getMetadata(PUBLIC_TEXT, owner.prototype, property);
