// The form that adds a member by name.
import { countMissingConfirmations } from '#community';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';

/** The name of the person whom the pending import adds by name. Undefined if there is none, or it came from a file. */
export function nameBeingAdded(visit: Visit): string | undefined {
  const named = visit.people.import.list({ limit: 1 }).rows[0]?.named;
  return named ? (visit.open(named.name) ?? '') : undefined;
}

function namesakesIn({ refused }: Visit): string[] {
  const persons = refused?.rejection.name === 'NamesakeExists' && refused.rejection.details['persons'];
  return Array.isArray(persons) ? persons.map(String) : [];
}

export function ByNamePage({ visit }: { readonly visit: Visit }) {
  const { byName: words, another } = visit.words.register;
  const [add, byName] = words.headline;
  const count = countMissingConfirmations(visit.people, { by: [visit.viewer.person ?? ''] });
  const namesakes = namesakesIn(visit).map((one) => visit.name(one));
  return (
    <div class="slim">
      <Headline detail={visit.community?.rules.enteredBallots ? `${words.what} ${words.entered}` : words.what}>
        {add} <b>{byName}</b>
      </Headline>
      <ErrorSummary
        visit={visit}
        labels={{ name: words.name }}
        text={namesakes.length > 0 ? words.namesakes({ names: visit.say.list(namesakes) }) : undefined}
      />
      {count === undefined && <p class="big">{words.tooFewStewards}</p>}
      {count !== undefined && !visit.isPast && (
        <PostForm action="/register/persons" class="yours">
          <Field visit={visit} name="name" label={words.name} autocomplete="off" required />
          {namesakes.length > 0 && (
            <label class="tick-box option">
              <input type="checkbox" name="somebodyElse:boolean" value="true" />
              {another}
            </label>
          )}
          <button class="btn wide">{words.ask}</button>
          <p class="apart">{words.needs({ count })}</p>
        </PostForm>
      )}
    </div>
  );
}
