// Turns a refused handover into a report. The entry stays on the phone until the server has it.
import { useState } from 'preact/hooks';
import type { Entry } from '../screens/index.ts';
import type { OutboxProps } from './entries.tsx';
import { PublishedNotes } from '../screens/controls.tsx';

export function AlreadyLeftForm({ yard, say, outbox, commit, entry }: OutboxProps & { readonly entry: Entry }) {
  const { draft, order } = entry;
  const { left: words, offer } = say.words;
  const [isOpen, setOpen] = useState(draft.leftWhen !== undefined);
  const [leftWhen, setLeftWhen] = useState(draft.leftWhen ?? draft.when ?? '');
  const [explanation, setExplanation] = useState(draft.explanation ?? '');
  function submit(event: Event): void {
    event.preventDefault();
    commit(() => outbox.resendAsMoved(entry, { leftWhen, explanation: explanation.trim() || undefined }));
  }
  if (!isOpen)
    return (
      <div class="already-left">
        <p>{words.hint}</p>
        <button class="btn line" onClick={() => setOpen(true)}>
          {words.open}
        </button>
      </div>
    );
  return (
    <form class="already-left" onSubmit={submit}>
      <div class="field">
        <label for={`left-${order}`}>{offer.when}</label>
        <input
          class="f"
          id={`left-${order}`}
          type="datetime-local"
          required
          value={leftWhen}
          onInput={(event) => setLeftWhen(event.currentTarget.value)}
        />
      </div>
      <PublishedNotes yard={yard} when={leftWhen} />
      <div class="field">
        <label for={`why-${order}`}>{words.why}</label>
        <span class="hint">{words.whyHint}</span>
        <textarea
          class="f"
          id={`why-${order}`}
          rows={3}
          required
          value={explanation}
          onInput={(event) => setExplanation(event.currentTarget.value)}
        />
      </div>
      <div class="acts">
        <button class="btn">{words.act}</button>
      </div>
    </form>
  );
}
