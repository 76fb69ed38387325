// Explains a form that was refused because somebody else was faster. The site provides it from the record's pages.
import type { Rejection } from '#kernel';
import type { Visit } from './visit.ts';

export abstract class Overtaken {
  /** What somebody else has just done, in the record's words. Undefined if that is not why the form was refused. */
  abstract describe(visit: Visit, rejection: Rejection): Promise<string | undefined>;
}
