// Shows whether a receipt is genuine: who signed it, and whether the log still matches it.
import type { CheckedReceipt } from '#personal/my-page';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  /** The result of the check. Undefined until a receipt has been submitted. */
  readonly checked: CheckedReceipt | 'unreadable' | undefined;
  readonly text: string;
}

/** Chooses the headline that sums up the checks. */
function receiptVerdictOf({
  signature,
  isFromHere,
  isInLog,
}: CheckedReceipt): 'holds' | 'isChanged' | 'notOurs' | 'unsure' {
  if (signature === 'not-valid' || !isFromHere) return 'notOurs';
  if (signature === 'ours') return isInLog ? 'holds' : 'isChanged';
  return isInLog ? 'unsure' : 'notOurs';
}

function ReceiptChecks({ visit, checked }: { readonly visit: Visit; readonly checked: CheckedReceipt }) {
  const {
    words: {
      decisions: {
        receipt: { check: words },
      },
    },
    say,
  } = visit;
  const { signature, isFromHere, isInLog } = checked;
  const { position, time } = checked.statement;
  // A receipt that somebody else signed proves nothing about our log.
  const isForeign = signature === 'not-valid' || (signature === 'with-another-key' && !isInLog);
  return (
    <Section class="lead" title={words.signature}>
      <p>{isForeign && signature !== 'not-valid' ? words.foreign : words[signature]}</p>
      {!isForeign && (
        <>
          <h2 class="apart">{words.log}</h2>
          <p>
            {!isFromHere
              ? words.elsewhere
              : isInLog
                ? words.inLog({ entry: say.number(position), when: say.dayAndTime(time) })
                : words.notInLog({ entry: say.number(position) })}
          </p>
        </>
      )}
    </Section>
  );
}

export function ReceiptCheckPage({ visit, checked, text }: Props) {
  const { check: words } = visit.words.decisions.receipt;
  const [first, rest] =
    checked === undefined
      ? words.headline
      : checked === 'unreadable'
        ? words.unreadable
        : words[receiptVerdictOf(checked)];
  return (
    <>
      <h1>
        {first} <b>{rest}</b>
      </h1>
      <ErrorSummary visit={visit} labels={{ receipt: words.paste }} />
      {checked === 'unreadable' && <p class="big">{words.tryAgain}</p>}
      {checked !== undefined && checked !== 'unreadable' && <ReceiptChecks visit={visit} checked={checked} />}
      <PostForm action="/receipts" class="proposing">
        <Field
          visit={visit}
          name="receipt"
          label={words.paste}
          hint={words.pasteHint}
          value={text}
          rows={5}
          required
          spellcheck={false}
          autocomplete="off"
        />
        <div class="field" data-receipt hidden>
          <label for="file">{words.choose}</label>
          <input class="f" id="file" type="file" accept="application/json,.json" />
        </div>
        <div class="acts">
          <button class="btn">{words.act}</button>
        </div>
        <p class="soft">{words.nobody}</p>
      </PostForm>
    </>
  );
}
