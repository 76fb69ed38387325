// The pages for published pictures, sound and film.
import { DescribeMedium } from '../commands/index.ts';
import { mayWrite, mediaRejections, mediaView, type Consent, type MediumFile } from '../index.ts';
import { commandForm } from '#web/command-form/command-form.ts';
import type { FeaturePages } from '#web/feature-pages.ts';
import type { Visit } from '#web/visit.ts';
import { MediaPages } from './media.controller.ts';
import { MediumForms } from './medium-forms.ts';

async function requireMedium(visit: Visit) {
  if (!mayWrite(visit)) throw mediaRejections.NotAChronicler();
  const row = (await visit.read(mediaView)).medium.get(visit.params['medium'] ?? '');
  if (row?.isWithdrawn) throw mediaRejections.MediumIsWithdrawn();
  if (!row?.description) throw mediaRejections.NoSuchMedium();
  const saved = { description: row.description, consent: row.consent as Consent };
  return { title: visit.words.media.kinds[(row.file as MediumFile).kind], href: `/media/${row.key}`, saved };
}

const describeForm = commandForm(DescribeMedium, {
  path: 'media/:medium/description',
  section: 'stories',
  subject: requireMedium,
  text: (words) => words.media.describe,
  saved: ({ saved }) => saved,
});

export const mediaPages: FeaturePages = { routes: [MediaPages, describeForm], providers: [MediumForms] };
