// Shows each line that may be a duplicate beside the recorded load that it resembles. No answer is preselected.
import { LOOKALIKES, MAX_LISTED, type LoadFacts } from '#custody/tickets/reading/findings.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { materialName, StepForm, type Step } from './step.tsx';

function LoadSummary({ step, title, load }: { readonly step: Step; readonly title: string; readonly load: LoadFacts }) {
  const { visit, custody } = step;
  const { ticket, occurredAt, provenance, place } = load;
  const where = place && custody.place.get(place)?.name;
  const facts = [
    visit.say.dayAndTime(occurredAt),
    provenance,
    ticket && visit.words.custody.tickets.ticket({ number: ticket }),
    where,
  ];
  return (
    <>
      <span>
        {title}: {materialName(step, load.material)}
      </span>
      <b>{formatExactQuantity(visit, load.quantity)}</b>
      <small>{facts.filter(Boolean).join(', ')}</small>
    </>
  );
}

export function LookalikesPage(step: Step) {
  const { say } = step.visit;
  const words = step.visit.words.custody.tickets;
  const { questions } = step.checked.findings;
  const { lookalikes } = words;
  return (
    <div class="slim">
      <h1>
        <b>{lookalikes.title}</b>
      </h1>
      <p class="big">{lookalikes.how}</p>
      <StepForm step={step} to="check">
        <div class="yours">
          <fieldset class="field">
            <legend>{lookalikes.question}</legend>
            {LOOKALIKES.map((answer) => (
              <label class="tick-box">
                <input type="radio" name="lookalikes" value={answer} required />
                {lookalikes[answer]}
              </label>
            ))}
          </fieldset>
        </div>
        <ul class="tickets">
          {questions.slice(0, MAX_LISTED).map(
            ({ line, loads }) =>
              loads && (
                <li>
                  <LoadSummary
                    step={step}
                    title={words.lines({ numbers: String(line), count: 1 })}
                    load={loads.inFile}
                  />
                  <LoadSummary step={step} title={lookalikes.onRecord} load={loads.onRecord} />
                  {questions.length > 1 && (
                    <label class="tick-box">
                      <input type="checkbox" name="except[]" value={line} />
                      {lookalikes.except({ line })}
                    </label>
                  )}
                </li>
              ),
          )}
        </ul>
        {questions.length > MAX_LISTED && (
          <p>
            {words.more({ count: say.number(questions.length - MAX_LISTED) })} {words.unclearHow}
          </p>
        )}
        <button class="btn wide">{words.goOn}</button>
      </StepForm>
      <p>
        <a href="/ticket-files">{words.otherFile}</a>
      </p>
    </div>
  );
}
