// The forms for opening, changing and ending a live page.
import { notFound } from '#http';
import { ChangeLivePage, EndLivePage, OpenLivePage } from '#chronicle/live/live.commands.ts';
import { LIVE_OCCASIONS, liveRejections, liveView } from '#chronicle/live';
import { mayWrite, mediaRejections } from '#chronicle/media';
import { loadOccasionDetails } from '#web/pages/defence/calls-for-help/occasions.ts';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { liveWriterPath } from './paths.ts';

/** The default delay in minutes. It gives people at an incident time to move before outsiders read where they are. */
const INCIDENT_DELAY = 10;

async function requireOccasion(visit: Visit) {
  const { page: subject = '' } = visit.params;
  const occasion = LIVE_OCCASIONS.find((one) => one === visit.params['occasion']);
  const cause = (occasion && (await loadOccasionDetails(visit, { occasion, subject }))) ?? notFound('page', subject);
  return { ...cause, earlier: mayWrite(visit) ? (await visit.read(liveView)).page.get(subject) : undefined };
}

/** Loads the live page's latest state, ignoring its delay. Rejects anybody who may not write on the page. */
export async function requireUndelayedPage(visit: Visit) {
  if (!mayWrite(visit)) throw mediaRejections.NotAChronicler();
  const row = (await visit.read(liveView)).page.get(visit.params['page'] ?? '');
  if (!row) throw liveRejections.NoSuchLivePage();
  return { ...row, title: row.sentence, href: liveWriterPath(row.key) };
}

export type UndelayedPage = Awaited<ReturnType<typeof requireUndelayedPage>>;

const sampleFormValues = () => ({ sentence: '?', delayMinutes: 0 });

const openingForm = commandForm(OpenLivePage, {
  path: 'live/new/:occasion/:page',
  subject: requireOccasion,
  text: ({ live: { open, fields } }) => ({ ...open, fields }),
  initial: ({ occasion, earlier }) =>
    earlier
      ? { sentence: earlier.sentence, delayMinutes: earlier.delayMinutes }
      : { delayMinutes: occasion === 'incident' ? INCIDENT_DELAY : 0 },
  sample: sampleFormValues,
  next: ({ page }) => liveWriterPath(page),
});

const changingForm = commandForm(ChangeLivePage, {
  path: 'live/:page/change',
  subject: requireUndelayedPage,
  text: ({ live: { change, fields } }) => ({ ...change, fields }),
  saved: ({ sentence, delayMinutes }) => ({ sentence, delayMinutes }),
  sample: sampleFormValues,
});

const endingForm = commandForm(EndLivePage, {
  path: 'live/:page/end',
  subject: requireUndelayedPage,
  text: ({ live }) => ({ ...live.end, fields: {} }),
});

export const liveForms = [openingForm, changingForm, endingForm];
