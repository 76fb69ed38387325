// Asks whether a typed name means a party, material or place that is already there.
import { NAME_ANSWER } from '#http';
import type { Rejection } from '#kernel';
import type { Visit } from '../visit.ts';
import { NEW_OPTION } from './form.tsx';
import type { KnownName, NameDoubt } from './typed-name.ts';

/** The question in the reader's language, for a form or for the yard. Undefined for any other rejection. */
export function describeNameDoubt({ words, say }: Visit, rejection: Rejection | undefined) {
  if (rejection?.name !== 'NameInDoubt') return undefined;
  const { kind, entries, typed, field, mayChoose, another } = rejection.details as NameDoubt;
  const said = words.form.names;
  const isTaken = another === 'name-taken';
  const describeEntry = ({ name, formerNames, href, restriction, keptBy }: KnownName) => {
    const former = formerNames.length > 0 && said.alsoKnownAs({ names: say.list(formerNames) });
    const rule = keptBy ? said.keptBy({ rules: keptBy, name: typed }) : restriction && said[restriction];
    return { name, href, note: [former, rule].filter(Boolean).join(' ') };
  };
  const names = say.list(
    entries.map(({ name }) => name),
    'disjunction',
  );
  const choices = mayChoose ? entries.map(({ id, name }) => ({ value: id, label: said.same({ name }) })) : [];
  const addition = another === 'allowed' ? [{ value: NEW_OPTION, label: said.another[kind]({ name: typed }) }] : [];
  const advice = isTaken ? said.taken[kind] : another === 'for-stewards' && said.forStewards;
  return {
    field,
    text: isTaken ? said.exists({ name: names }) : said.question({ name: typed, names }),
    entries: entries.map(describeEntry),
    advice: advice || undefined,
    answers: [...choices, ...addition],
  };
}

/** Goes inside every form that can make or rename a party, material or place. It also carries earlier answers along. */
export function NameQuestion({ visit }: { readonly visit: Visit }) {
  const doubt = describeNameDoubt(visit, visit.refused?.rejection);
  const answered = visit.submittedNames.filter((name) => name.startsWith(NAME_ANSWER) && name !== doubt?.field);
  return (
    <>
      {answered.map((name) => (
        <input type="hidden" name={name} value={visit.submittedField(name)} />
      ))}
      {doubt && (
        <div class="yours name-question" role="alert" tabindex={-1} id="mend" autofocus>
          <fieldset>
            <legend>{doubt.text}</legend>
            {doubt.entries.map(({ name, href, note }) => (
              <p>
                <a href={href}>{name}</a>
                <br />
                {note}
              </p>
            ))}
            {doubt.answers.map(({ value, label }) => (
              <label class="tick-box option">
                <input type="radio" name={doubt.field} value={value} />
                {label}
              </label>
            ))}
            <p>{doubt.advice ?? visit.words.form.names.notSaved}</p>
          </fieldset>
        </div>
      )}
    </>
  );
}
