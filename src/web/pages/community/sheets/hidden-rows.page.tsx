// Asks whether the hidden rows of a workbook count. No answer is preselected.
import type { ComponentProps } from 'preact';
import type { SheetChoicePage } from './columns.page.tsx';
import { PostForm, Radios } from '#web/kit/form.tsx';
import { HIDDEN_ANSWERS, type HiddenRows } from '#community/sheets/workbook.ts';
import { formatRanges } from './line-ranges.ts';
import { Headline } from '#web/kit/headline.tsx';

export type StepProps = Omit<ComponentProps<typeof SheetChoicePage>, 'sheets'>;

export function HiddenRowsPage({ visit, words, action, carried, start }: StepProps, { count, lines }: HiddenRows) {
  const { hidden } = words;
  const numbers = formatRanges(lines) + (count > lines.length ? ', …' : '');
  return (
    <div class="slim">
      <Headline detail={hidden.which({ numbers, count })}>
        <b>{hidden.title({ formatted: visit.say.number(count), count })}</b>
      </Headline>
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
