// The form for changing the description of a picture, a recording or a film.
import { DescribeMedium } from '#chronicle/media/medium.commands.ts';
import { mayWrite, mediaRejections, mediaView } from '#chronicle/media';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';

async function requireMedium(visit: Visit) {
  if (!mayWrite(visit)) throw mediaRejections.NotAChronicler();
  const row = (await visit.read(mediaView)).medium.get(visit.params['medium'] ?? '');
  if (row?.isWithdrawn) throw mediaRejections.MediumIsWithdrawn();
  if (!row?.description || !row.consent) throw mediaRejections.NoSuchMedium();
  const saved = { description: row.description, consent: row.consent };
  return { title: visit.words.media.kinds[row.file.kind], href: `/media/${row.key}`, saved };
}

export const describeForm = commandForm(DescribeMedium, {
  path: 'media/:medium/description',
  subject: requireMedium,
  text: (words) => words.media.describe,
  saved: ({ saved }) => saved,
});
