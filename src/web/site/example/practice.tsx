// The bar above the pages of a practice restore, which look exactly like the real town's.
import type { Visit } from '#web/visit.ts';

export const PracticeBar = ({ visit }: { readonly visit: Visit }) => (
  <aside class="practice-note">{visit.words.example.practice}</aside>
);
