// A hidden field that keeps a GET form at the same past moment.
import type { Visit } from '../visit.ts';

export const AsOfField = ({ visit }: { readonly visit: Visit }) =>
  visit.isPast ? <input type="hidden" name="asOf" value={visit.asOf} /> : null;
