// Asks how a file that is not in UTF-8 was saved. The last answer is preselected, but never used unasked.
import { CHARSETS } from '#community/sheets';
import { PostForm, Radios } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { StepProps } from './hidden-rows.page.tsx';

export function CharsetPage({ visit, words, action, carried, start }: StepProps, last: string | undefined) {
  const { charset } = words;
  return (
    <div class="slim">
      <Headline detail={charset.how}>
        <b>{charset.title}</b>
      </Headline>
      <PostForm action={action} enctype="multipart/form-data" class="yours">
        {carried}
        <Radios
          visit={visit}
          name="charset"
          label={charset.question}
          options={CHARSETS.map((name) => [name, charset.names[name]])}
          value={last}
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
