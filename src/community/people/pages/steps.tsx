// What has happened, and what comes next, in order.
export type Step = readonly [title: string, text: string];

/** @param done how many of them lie behind; the next one is filled, too: it is now */
export function Steps({ steps, done }: { readonly steps: readonly Step[]; readonly done: number }) {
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
