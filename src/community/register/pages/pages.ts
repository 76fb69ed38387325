// Pages for a town's register: uploading it, confirming it, printing letters with codes and answering them.
import { taskListMapper, type FeaturePages } from '#web/feature-pages.ts';
import { ClaimPages } from './claim.controller.ts';
import { ImportPages } from './import.controller.ts';
import { LetterPages } from './letters.controller.ts';
import { RegisterPages } from './register.controller.ts';

export const registerPages: FeaturePages = {
  routes: [RegisterPages, ImportPages, LetterPages, ClaimPages],
  tasks: (visit, waiting) =>
    taskListMapper(visit, waiting)('imports', 'normal', ({ import: id, persons }) => ({
      href: `/register/imports/${id}/persons`,
      title: visit.words.today.waits.imports.title(persons),
    })),
};
