// The form that adds members by name, and the page that leads on to their sign-ins.
import { countMissingConfirmations } from '#community';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { SignInList, WITHOUT_SIGN_IN } from '#web/kit/without-sign-in.tsx';
import { MAX_NAMES, returningAnswer, type DoubtfulName } from '#community/register/name-list.ts';
import { everybodyNamed } from '#community/register/register.ts';

/** The most names that fit into a headline or a task. */
export const MAX_NAMES_IN_SENTENCE = 8;

/** The names that the pending import adds, or their number if they are many. Undefined unless it adds by name. */
export function nameBeingAdded(visit: Visit): string | undefined {
  const named = visit.people.import.list({ limit: 1 }).rows[0]?.named;
  if (!named) return undefined;
  const all = everybodyNamed(named);
  const nameOf = ({ person, name }: (typeof all)[number]): string =>
    named.returning?.includes(person)
      ? visit.words.register.byName.returning({ name: visit.name(person) })
      : (visit.open(name) ?? '');
  return all.length > MAX_NAMES_IN_SENTENCE
    ? visit.words.register.byName.many({ count: all.length })
    : visit.say.list(all.map(nameOf));
}

const doubtsIn = ({ refused }: Visit) => (refused?.rejection.details['doubts'] ?? []) as readonly DoubtfulName[];

function describeDoubts(visit: Visit): string | undefined {
  const { doubts, formerDoubts } = visit.words.register.byName;
  if (doubtsIn(visit).length === 0) return undefined;
  return doubtsIn(visit).some(({ former }) => former.length > 0) ? formerDoubts : doubts;
}

function DoubtTicks({ visit }: { readonly visit: Visit }) {
  const words = visit.words.register.byName;
  const ticked = [...(visit.refused?.typed ?? [])].flatMap(([field, name]) =>
    field.startsWith('distinct.') ? name : [],
  );
  return doubtsIn(visit).map(({ name, persons, former, isRepeated }, at) => {
    const input = (value: string) => (
      <input
        type={former.length > 0 ? 'radio' : 'checkbox'}
        name={`distinct.name${at}`}
        value={value}
        checked={ticked.includes(value)}
      />
    );
    return (
      <>
        {former.map((person) => (
          <label class="tick-box option">
            {input(returningAnswer(person, name))}
            <span>
              <b>{words.comesBack({ name: visit.name(person) })}</b>
              <span class="hint">
                {words.leftOn({ day: visit.say.day(visit.people.member.get(person)?.endedAt ?? visit.now) })}
              </span>
            </span>
          </label>
        ))}
        <label class="tick-box option">
          {input(name)}
          <span>
            <b>{words.somebodyElse({ name })}</b>
            <span class="hint">
              {persons.length > 0 && words.namesakes({ names: visit.say.list(persons.map((one) => visit.name(one))) })}{' '}
              {isRepeated && words.repeated}
            </span>
          </span>
        </label>
      </>
    );
  });
}

export function SignInsPage({ visit }: { readonly visit: Visit }) {
  const count = visit.people.member.count(WITHOUT_SIGN_IN);
  const [who, need] = visit.words.register.byName.needSignIn({ count });
  return (
    <div class="slim">
      <Headline>
        <b>{who}</b> {need}
      </Headline>
      {count > 0 && !visit.isPast && (
        <section>
          <SignInList visit={visit} limit={MAX_NAMES} />
        </section>
      )}
    </div>
  );
}

export function ByNamePage({ visit }: { readonly visit: Visit }) {
  const { byName: words } = visit.words.register;
  const [add, byName] = words.headline;
  const count = countMissingConfirmations(visit.people, { by: [visit.viewer.person ?? ''] });
  return (
    <div class="slim">
      <Headline detail={visit.community?.rules.enteredBallots ? `${words.what} ${words.entered}` : words.what}>
        {add} <b>{byName}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ name: words.name }} text={describeDoubts(visit)} />
      {count === undefined && <p class="big">{words.tooFewStewards}</p>}
      {count !== undefined && !visit.isPast && (
        <PostForm action="/register/persons" class="yours">
          <Field
            visit={visit}
            name="name"
            label={words.name}
            hint={words.nameHint}
            rows={6}
            autocomplete="off"
            required
          />
          <DoubtTicks visit={visit} />
          <button class="btn wide">{words.ask}</button>
          <p class="apart">{words.needs({ count })}</p>
        </PostForm>
      )}
    </div>
  );
}
