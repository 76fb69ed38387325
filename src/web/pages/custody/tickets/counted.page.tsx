// Asks whether loads dated before their heap's last stock count were included in it. No answer is preselected.
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Section } from '#web/kit/section.tsx';
import { formatLotName } from '../lots/naming.ts';
import { StepForm, type Step } from './step.tsx';

export function StockCountQuestionPage(step: Step) {
  const { visit, checked } = step;
  const { tickets: words, counts } = visit.words.custody;
  const heaps = checked.findings.questions.flatMap(({ count }) => count ?? []);
  const { length } = checked.intakes;
  return (
    <div class="slim">
      <h1>
        <b>{words.unclear({ count: heaps.length })}</b>
      </h1>
      <StepForm step={step} to="record">
        {heaps.map(({ lot, at, counted, loads, isOpeningStock }) => {
          const asks = isOpeningStock ? counts.opening : counts.late;
          return (
            <Section title={formatLotName(visit, lot)}>
              <p>
                {asks.loads({
                  count: loads,
                  when: visit.say.dayAndTime(at),
                  amount: formatExactQuantity(visit, counted),
                })}
              </p>
              <fieldset class="field">
                <legend>{asks.question({ count: loads })}</legend>
                {(['yes', 'no'] as const).map((answer) => (
                  <label class="tick-box">
                    <input type="radio" name={`counted.${lot}`} value={answer} required />
                    {asks[answer]}
                  </label>
                ))}
              </fieldset>
            </Section>
          );
        })}
        <button class="btn wide">
          {words.record({ loads: words.loads({ formatted: visit.say.number(length), count: length }) })}
        </button>
      </StepForm>
      <p>
        <a href="/ticket-files">{words.otherFile}</a>
      </p>
    </div>
  );
}
