// An ordered list of completed and upcoming steps.
export type Step = readonly [title: string, text: string];

/** @param done the number of completed steps. The current step is also drawn as filled. */
export function ProgressSteps({ steps, done }: { readonly steps: readonly Step[]; readonly done: number }) {
  return (
    <ol class="steps">
      {steps.map(([title, text], i) => (
        <li class={i > done ? 'next' : undefined}>
          <b>{title}</b>
          {text}
        </li>
      ))}
    </ol>
  );
}
