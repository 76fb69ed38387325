// The forms for publishing, changing, restating and withdrawing a documentary.
import {
  ChangeDocumentary,
  PublishDocumentary,
  WithdrawDocumentary,
  RestateDocumentary,
} from '#chronicle/documentaries/documentary.commands.ts';
import { documentariesView, documentaryById, isReport } from '#chronicle/documentaries';
import { defined } from '#kernel';
import { readStories } from '#chronicle/stories';
import { commandForm } from '#web/command-form/command-form.ts';
import { dayKind, type FieldKind } from '#web/command-form/fields.tsx';
import { Checkbox, FieldGroup } from '#web/kit/form.tsx';
import type { Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { Documentaries } from './documentaries.service.ts';
import { findChanges } from './changes.ts';
import { ChangedFigures } from './changes.page.tsx';

/** How many of the latest stories can be chosen. */
const MAX_OFFERED = 200;
const PLACE = 'place';

/** A checkbox for each story, with a number field for its place in the chapter order. */
const orderedStoriesField: FieldKind = {
  Input({ field, options, initial }) {
    const { visit, name } = field;
    const chosen = new Set(Array.isArray(initial) ? initial : []);
    return (
      <FieldGroup {...field}>
        {options.map(({ id, name: title }, index) => (
          <div class="chapter-choice">
            <Checkbox visit={visit} name={`${name}.${id}`} label={title} checked={chosen.has(id)} />
            <input
              class="f"
              type="number"
              step="any"
              name={`${PLACE}.${id}`}
              aria-label={visit.words.documentaries.placeOf({ story: title })}
              value={visit.refused?.typed.get(`${PLACE}.${id}`) ?? index + 1}
            />
          </div>
        ))}
      </FieldGroup>
    );
  },
  read(typed, name) {
    const ticked = [...typed.keys()]
      .filter((key) => key.startsWith(`${name}.`))
      .map((key) => key.slice(name.length + 1));
    // Without a number, a story goes last.
    const readChapterNumber = (id: string): number => Number(typed.get(`${PLACE}.${id}`) || Number.MAX_SAFE_INTEGER);
    return ticked.toSorted((a, b) => readChapterNumber(a) - readChapterNumber(b));
  },
};

/** The stories to offer: the chosen ones in chapter order, then the others, oldest first. */
async function listStoryOptions(visit: Visit, chosen: readonly string[] = []): Promise<Named[]> {
  const published = await readStories(visit);
  const others = published.list({ limit: MAX_OFFERED }).rows.filter(({ key }) => !chosen.includes(key));
  // A withdrawn story keeps its place, in case it is published again.
  const stories = [
    ...chosen.flatMap((id) => published.get(id) ?? published.findWithdrawal(id) ?? []),
    ...others.toReversed(),
  ];
  return stories.map(({ key, title }) => ({ id: key, name: title }));
}

async function requireDocumentary(visit: Visit) {
  const tables = await visit.read(documentariesView);
  const documentary = documentaryById(tables, tables, visit.params['documentary'] ?? '');
  return { ...documentary, href: `/documentaries/${documentary.key}` };
}

const sharedFormOptions = {
  lists: { stories: orderedStoriesField, from: dayKind, to: dayKind },
  sample: () => ({ title: '?', from: '2000-01-01', to: '2000-01-01' }),
} as const;

const publishingForm = commandForm(PublishDocumentary, {
  ...sharedFormOptions,
  path: 'documentaries/new',
  subject: ({ words: { documentaries }, viewer }) => ({
    title: documentaries.title,
    href: '/documentaries',
    ...(!viewer.totalsArePublic && { details: <p class="wait">{documentaries.noTonnageAhead}</p> }),
  }),
  text: ({ documentaries: { publish, fields } }) => ({ ...publish, fields }),
  pickers: { stories: (visit) => listStoryOptions(visit) },
  preview: (typed, _, visit, providers) => providers.get(Documentaries).renderPreview(visit, typed),
  next: (_, { id }) => `/documentaries/${id}`,
});

const changingForm = commandForm(ChangeDocumentary, {
  ...sharedFormOptions,
  path: 'documentaries/:documentary/change',
  subject: requireDocumentary,
  text: ({ documentaries: { change, fields } }) => ({ ...change, fields }),
  pickers: { stories: (visit, _, { stories }) => listStoryOptions(visit, stories) },
  preview: (typed, before, visit, providers) => providers.get(Documentaries).renderPreview(visit, typed, before),
  saved: ({ title, introduction, stories, period }) => ({
    title,
    stories,
    ...defined({ introduction: introduction ?? undefined }),
    ...period,
  }),
});

const restatingForm = commandForm(RestateDocumentary, {
  path: 'documentaries/:documentary/restatement',
  async subject(visit) {
    const documentary = await requireDocumentary(visit);
    const changes = isReport(documentary) && (await findChanges(visit, documentary));
    const details = changes ? ChangedFigures({ visit, changes }) : <p>{visit.words.documentaries.changes.none}</p>;
    return { title: documentary.title, href: `${documentary.href}/report`, details };
  },
  text: (words) => words.documentaries.restate,
});

const withdrawingForm = commandForm(WithdrawDocumentary, {
  path: 'documentaries/:documentary/withdrawal',
  subject: requireDocumentary,
  text: (words) => words.documentaries.withdraw,
  next: () => '/documentaries',
});

export const documentaryForms = [publishingForm, changingForm, restatingForm, withdrawingForm];
