import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { PublicNote } from '#web/kit/public-note.tsx';
import { safeRedirectPath } from '#web/pages/community/people/account.ts';
import type { Visit } from '#web/visit.ts';

export function NewMaterialPage({ visit, hint }: { readonly visit: Visit; readonly hint: string | undefined }) {
  const { intake: words, title } = visit.words.materials;
  const to = safeRedirectPath(visit.refused?.typed.get('to') ?? visit.query['to'] ?? '/materials');
  return (
    <>
      <a class="back" href={to}>
        {to === '/materials' ? title : visit.words.form.cancel}
      </a>
      <h1>
        <b>{words.newMaterial}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ name: words.name, wasteCode: words.wasteCode }} />
      <PostForm action="/materials" class="proposing">
        <input type="hidden" name="to" value={to} />
        <PublicNote visit={visit} when="always" />
        <Field visit={visit} name="name" label={words.name} hint={hint} required autocomplete="off" />
        <NameQuestion visit={visit} />
        <Field visit={visit} name="wasteCode" label={words.wasteCode} hint={words.wasteCodeHint} autocomplete="off" />
        <div class="acts">
          <button class="btn">{words.enter}</button>
        </div>
      </PostForm>
    </>
  );
}
