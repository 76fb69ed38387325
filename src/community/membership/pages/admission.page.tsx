// Asks a steward before they admit an applicant, because only a vote can undo it.
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';

export function AdmissionPage({ visit, person }: { readonly visit: Visit; readonly person: string }) {
  const { words, refused } = visit;
  const { members } = words.joining;
  const name = visit.name(person);
  return (
    <div class="slim">
      <p class="when">
        <a href="/members">{members.title}</a>
      </p>
      <Headline>
        <b>{members.admit({ name })}</b>
      </Headline>
      <PostForm action={visit.path}>
        <ErrorSummary visit={visit} />
        <label class="tick-box">
          <input type="checkbox" name="roles[]" value="keeper" checked={refused?.typed.has('roles[]')} />
          {members.asKeeper}
        </label>
        {refused?.rejection.name === 'NamedAsRegistered' && (
          <label class="tick-box">
            <input type="checkbox" name="member" value="new" required />
            {members.another({ name })}
          </label>
        )}
        <p class="consequence">{members.forGood}</p>
        <div class="acts">
          <button class="btn">{members.admit({ name })}</button>
          <a href="/members">{words.form.cancel}</a>
        </div>
      </PostForm>
    </div>
  );
}
