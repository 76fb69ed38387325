// Asks the keeper about anything ambiguous in a ticket file. No answer is preselected.
import { NameQuestion } from '#web/kit/name-question.tsx';
import { MAX_LISTED, NUMBERS, TONS, WEIGHTS, type Question } from '#custody/tickets/reading/findings.ts';
import { UNITS } from '#kernel';
import { formatExactQuantity, formatExactNumber, unitName } from '#web/kit/amount.tsx';
import { Field, ErrorSummary } from '#web/kit/form.tsx';
import { Formats } from '#web/formats.ts';
import type { Visit } from '#web/visit.ts';
import { TicketColumnSummary, MaterialChoice, materialName, StepForm, type Step } from './step.tsx';
import { newMaterialFieldPrefix, sourceFieldName } from './upload.form.ts';

function answerOptionsFor(
  visit: Visit,
  { about, readings = {} }: Question,
): (readonly [value: string, label: string])[] {
  const { tickets: words } = visit.words.custody;
  const foreign = (['LBR', 'STN', 'LTN'] as const).map((unit) => [unit, words.units[unit]] as const);
  if (about === 'unit') return [...UNITS.map((unit) => [unit, unitName(visit, unit)] as const), ...foreign];
  if (about === 'ton') return TONS.map((ton) => [ton, words.units[ton]]);
  if (about === 'weights') return WEIGHTS.map((weights) => [weights, words.weights[weights]]);
  if (about === 'numbers') return NUMBERS.map((numbers) => [numbers, words.numbers[numbers]]);
  const calendar = new Formats(visit.say.language, 'UTC', visit.say.now);
  const describeNumber = (amount: string): string =>
    Number(amount) < 1000 ? words.decimals({ amount: formatExactNumber(visit, amount) }) : words.thousands({ amount });
  return Object.entries(readings).map(([answer, reading]) => [
    answer,
    about === 'dates' ? calendar.day(Date.parse(reading)) : describeNumber(reading),
  ]);
}

const WASTE_CODE = /\(?\b(\d\d ?\d\d ?\d\d\b(?: ?\*)?)\)?/;

/**
 * Asks which material an unknown name in the file means. If the keeper chooses to add it, CSS reveals the name and
 * waste code fields.
 */
function UnknownMaterialFields({ step, written }: { readonly step: Step; readonly written: string }) {
  const { visit } = step;
  const { intake: words } = visit.words.materials;
  const fields = newMaterialFieldPrefix(written);
  const name = written.replace(WASTE_CODE, '').trim();
  const code = WASTE_CODE.exec(written)?.[1];
  return (
    <div class="field unknown-material">
      <MaterialChoice {...step} written={written} />
      <div role="group" aria-label={written}>
        <Field visit={visit} name={`${fields}.name`} label={words.name} publicWhen="always" value={name} />
        <Field
          visit={visit}
          name={`${fields}.wasteCode`}
          label={words.wasteCode}
          hint={words.wasteCodeHint}
          value={code}
        />
        {step.protectedHint && <p class="hint">{step.protectedHint}</p>}
      </div>
    </div>
  );
}

function QuestionField({ step, question }: { readonly step: Step; readonly question: Question }) {
  const { visit } = step;
  const { tickets: words } = visit.words.custody;
  const { about, line, text } = question;
  if (
    about === 'confirmed' ||
    about === 'lookalikes' ||
    about === 'sheet' ||
    about === 'charset' ||
    about === 'hidden' ||
    about === 'column' ||
    about === 'inCount'
  )
    return null;
  if (about === 'material') return <UnknownMaterialFields step={step} written={text} />;
  if (about === 'source') return <Field visit={visit} name={sourceFieldName('')} label={words.noSource} required />;
  return (
    <fieldset class="field">
      <legend>
        {words.lineSays({ line, text })} {words.questions[about]}
      </legend>
      {answerOptionsFor(visit, question).map(([value, label]) => (
        <label class="tick-box">
          <input type="radio" name={about} value={value} required />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

function ConfirmImprobableLoads(step: Step) {
  const {
    visit,
    checked: {
      findings: { questions },
    },
  } = step;
  const { tickets: words } = visit.words.custody;
  return (
    <>
      <ul class="tickets">
        {questions.slice(0, MAX_LISTED).map(({ line, text, quantity }) => (
          <li>
            {materialName(step, text)}
            <b>{quantity && formatExactQuantity(visit, quantity)}</b>
            <small>{words.lines({ numbers: String(line), count: 1 })}</small>
          </li>
        ))}
      </ul>
      {questions.length > MAX_LISTED && <p>{words.more({ count: visit.say.number(questions.length - MAX_LISTED) })}</p>}
      <label class="tick-box">
        <input type="checkbox" name="confirmed" value="true" required />
        {words.confirm}
      </label>
    </>
  );
}

export function QuestionsPage(step: Step) {
  const { tickets: words } = step.visit.words.custody;
  const questions = step.checked.findings.questions.slice(0, MAX_LISTED);
  const hasQuestionAbout = (subject: Question['about']): boolean => questions.some(({ about }) => about === subject);
  const labels = questions.flatMap(({ text }) =>
    ['name', 'wasteCode'].map((field) => [
      `${newMaterialFieldPrefix(text)}.${field}`,
      text || step.visit.words.materials.intake.material,
    ]),
  );
  return (
    <div class="slim">
      <h1>
        <b>{hasQuestionAbout('confirmed') ? words.improbable : words.unclear({ count: questions.length })}</b>
      </h1>
      <p class="big">
        {hasQuestionAbout('confirmed')
          ? words.improbableHow
          : hasQuestionAbout('material')
            ? words.remembered
            : words.unclearHow}
      </p>
      <ErrorSummary
        visit={step.visit}
        labels={{ ...Object.fromEntries(labels), [sourceFieldName('')]: words.noSource }}
      />
      <StepForm step={step} to="check">
        <NameQuestion visit={step.visit} />
        <div class="yours">
          {hasQuestionAbout('confirmed') ? (
            <ConfirmImprobableLoads {...step} />
          ) : (
            questions.map((question) => <QuestionField step={step} question={question} />)
          )}
          <button class="btn wide">{words.goOn}</button>
        </div>
        <TicketColumnSummary {...step} />
      </StepForm>
      <p>
        <a href="/ticket-files">{words.otherFile}</a>
      </p>
    </div>
  );
}
