// Asks whether the hidden rows of a workbook count. No answer is preselected.
import type { ComponentProps } from 'preact';
import type { SheetChoicePage } from '#web/kit/columns.tsx';
import { PostForm, Radios } from '#web/kit/form.tsx';
import { HIDDEN_ANSWERS, type HiddenRows } from '../workbook.ts';
import { formatRanges } from './line-ranges.ts';

type StepProps = Omit<ComponentProps<typeof SheetChoicePage>, 'sheets'>;

export function HiddenRowsPage({ visit, words, action, carried, start }: StepProps, { count, lines }: HiddenRows) {
  const { hidden } = words;
  const numbers = formatRanges(lines) + (count > lines.length ? ', …' : '');
  return (
    <div class="slim">
      <h1>
        <b>{hidden.title({ formatted: visit.say.number(count), count })}</b>
      </h1>
      <p class="big">{hidden.which({ numbers, count })}</p>
      <PostForm action={action} enctype="multipart/form-data" class="yours">
        {carried}
        <Radios
          visit={visit}
          name="hidden"
          label={hidden.question}
          options={HIDDEN_ANSWERS.map((answer) => [answer, hidden[answer]])}
          required
        />
        <button class="btn wide">{words.goOn}</button>
      </PostForm>
      <p>
        <a href={start}>{words.otherFile}</a>
      </p>
    </div>
  );
}
